// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Call;
import io.camelredlock.core.Command;
import io.camelredlock.core.MarkAction;
import io.camelredlock.core.RedlockOptions;
import java.util.List;

/** Reads, writes, copies, forgets and clears marks. */
final class MarkScript extends VerbScript {

    MarkScript() {
        super(Reads.CONFIG, "mark");
    }

    @Override
    List<Object> shared(List<Call> calls, RedlockOptions engine) {
        return List.of(calls.get(0).command().ttlMillis());
    }

    @Override
    void addArguments(Call call, List<Object> arguments) {
        arguments.add(MarkAction.of(call.command()));
        arguments.add(call.command().fences().get(1));
    }

    @Override
    Answer succeeded(Command command, String details, RedlockOptions engine) {
        return Answer.ok(details.isEmpty() ? List.of() : List.of(Long.valueOf(details)));
    }
}
