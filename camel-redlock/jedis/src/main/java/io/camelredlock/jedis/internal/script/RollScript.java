// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Command;
import java.util.List;
import java.util.stream.Stream;

/** Rewrites a member's line in the roll, the list of the members that may hold locks, and reads all lines (S-P1). */
final class RollScript extends VerbScript {

    RollScript() {
        super(Reads.MARKER, "roll");
    }

    @Override
    void addArguments(Call call, List<Object> arguments) {
        super.addArguments(call, arguments);
        arguments.addAll(call.command().fences());
    }

    @Override
    Answer succeeded(Command command, String details, RedlockOptions engine) {
        return Answer.standing(Stream.of(details.split(",", -1))
                .map(this::holder)
                .map(entry -> new Answer.Member(entry.holder(), entry.remainingMillis()))
                .toList());
    }
}
