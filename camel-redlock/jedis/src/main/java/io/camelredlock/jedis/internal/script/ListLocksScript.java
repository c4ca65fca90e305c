// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * The call of {@code list.lua}, which reads one page of the names of locks for an operator's list. Redis serves nobody
 * else during a script, so no call reads them all.
 */
final class ListLocksScript extends VerbScript {

    ListLocksScript() {
        super(Reads.CONFIG, "list");
    }

    @Override
    void addArguments(Call call, List<Object> arguments) {
        arguments.add(Long.toUnsignedString(call.command().fences().getFirst()));
    }

    @Override
    Answer succeeded(Command command, String details, RedlockOptions engine) {
        String[] words = details.split(" ", -1);
        List<Answer.Member> locks = Stream.of(words)
                .skip(1)
                .map(hex -> new String(HexFormat.of().parseHex(hex), StandardCharsets.UTF_8))
                .filter(ListLocksScript::isLockName)
                .map(name -> new Answer.Member(name, 0))
                .toList();
        List<Long> cursor = List.of(Long.parseUnsignedLong(words[0]));
        return new Answer(Outcome.OK, cursor, new Answer.Present("", 0), "", Evidence.NONE, locks);
    }

    /** Other programs may have written any key under the prefix. */
    private static boolean isLockName(String name) {
        return !name.isBlank() && name.getBytes(StandardCharsets.UTF_8).length <= Resource.MAX_BYTES;
    }
}
