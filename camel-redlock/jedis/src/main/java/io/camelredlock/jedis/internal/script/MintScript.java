// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.spi.Answer;
import java.util.List;

/** Gives a lease new fencing tokens after a takeover wait (S-F6). */
final class MintScript extends GrantingScript {

    MintScript() {
        super("mint");
    }

    @Override
    Answer answer(List<Long> counters) {
        return Answer.ok(counters);
    }
}
