// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.Answer;
import java.util.List;

/** Transfers a lease to a new token. */
final class AdoptScript extends GrantingScript {

    AdoptScript() {
        super("adopt");
    }

    @Override
    Answer answer(List<Long> counters) {
        return Answer.granted(counters);
    }
}
