// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.MarkAction;
import io.camelredlock.core.spi.Outcome;
import java.util.List;

/**
 * Reads, writes, copies, forgets and clears marks, the records of finished work. {@link MarkAction} describes each
 * action.
 */
final class MarkScript extends VerbScript {

    private static final long NEVER_CLEARED = -1;

    MarkScript() {
        super(Reads.CONFIG, "mark");
    }

    @Override
    List<Object> shared(List<Call> calls, RedlockOptions engine) {
        return List.of(calls.getFirst().command().ttlMillis());
    }

    @Override
    void addArguments(Call call, List<Object> arguments) {
        arguments.add(MarkAction.of(call.command()));
        arguments.add(call.command().fences().get(1));
    }

    @Override
    Answer succeeded(Command command, String details, RedlockOptions engine) {
        int slash = details.indexOf('/');
        String number = slash < 0 ? details : details.substring(0, slash);
        List<Long> found = number.isEmpty() ? List.of() : List.of(Long.valueOf(number));
        if (MarkAction.of(command) != MarkAction.READ) {
            return Answer.ok(found);
        }
        long sinceClear = slash < 0 ? NEVER_CLEARED : Long.parseLong(details.substring(slash + 1));
        return new Answer(Outcome.OK, found, new Answer.Present("", sinceClear), "", Evidence.NONE, List.of());
    }
}
