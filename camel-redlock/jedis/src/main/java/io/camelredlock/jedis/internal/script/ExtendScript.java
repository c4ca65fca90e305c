// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Call;
import io.camelredlock.core.RedlockOptions;
import java.util.List;

/** Extends or renews a lease. */
final class ExtendScript extends GrantingScript {

    ExtendScript() {
        super("extend");
    }

    @Override
    List<Object> shared(List<Call> calls, RedlockOptions engine) {
        StringBuilder floorsOfRenewals = new StringBuilder();
        for (Call call : calls) {
            if (sharesNumbers(call)) {
                numbers(call.command())
                        .forEach(floor ->
                                floorsOfRenewals.append(floor.longValue()).append(' '));
            }
        }
        List<Object> arguments = super.shared(calls, engine);
        arguments.add(floorsOfRenewals);
        return arguments;
    }

    @Override
    boolean sharesNumbers(Call call) {
        return call.isRenewal();
    }

    @Override
    Answer answer(List<Long> counters) {
        return Answer.ok(counters);
    }
}
