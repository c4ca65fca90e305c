// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.spi.Answer;
import java.util.List;

/**
 * The call of {@code adopt.lua}, by which a process takes over a lease that another has handed to it. The script swaps
 * the giver's token for a new one, so the lock is never free in between.
 */
final class AdoptScript extends GrantingScript {

    AdoptScript() {
        super("adopt");
    }

    @Override
    Answer answer(List<Long> counters) {
        return Answer.granted(counters);
    }
}
