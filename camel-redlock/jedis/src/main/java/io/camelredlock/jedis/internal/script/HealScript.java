// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.Answer;
import java.util.List;

/** Restores the lost keys of a lease. */
final class HealScript extends GrantingScript {

    HealScript() {
        super("heal");
    }

    @Override
    Answer answer(List<Long> counters) {
        return Answer.ok(counters);
    }
}
