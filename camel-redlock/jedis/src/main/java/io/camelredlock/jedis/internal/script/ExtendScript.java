// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import java.util.List;

/**
 * Extends a lease. A <i>renewal</i> is an extension that need not raise the fencing counters (S-F5). It rarely needs
 * its fencing tokens, so those of all renewals in a call share one argument.
 */
final class ExtendScript extends GrantingScript {

    ExtendScript() {
        super("extend");
    }

    @Override
    List<Object> shared(List<Call> calls, RedlockOptions engine) {
        StringBuilder fencesOfRenewals = new StringBuilder();
        for (Call call : calls) {
            if (sharesNumbers(call)) {
                numbers(call.command())
                        .forEach(fence ->
                                fencesOfRenewals.append(fence.longValue()).append(' '));
            }
        }
        List<Object> arguments = super.shared(calls, engine);
        arguments.add(fencesOfRenewals);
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
