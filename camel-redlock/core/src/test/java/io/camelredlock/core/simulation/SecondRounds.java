// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.Metrics;
import io.camelredlock.core.Verb;

/**
 * Of one process: whether the fencing token it was granted just now took a second round trip. If the last round before the grant
 * was an extension, it can only have been the one that made a quorum agree on the token (S-F3).
 */
public final class SecondRounds implements Metrics {

    private Verb last = Verb.ACQUIRE;

    @Override
    public void round(Verb verb, Result result, long nanos) {
        last = verb;
    }

    public boolean hadOne() {
        return last == Verb.EXTEND;
    }
}
