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
    List<Object> shared(Call first, RedlockOptions engine) {
        List<Object> arguments = super.shared(first, engine);
        arguments.add(flag(first.isRenewal()));
        return arguments;
    }

    @Override
    Answer answer(List<Long> counters) {
        return Answer.ok(counters);
    }
}
