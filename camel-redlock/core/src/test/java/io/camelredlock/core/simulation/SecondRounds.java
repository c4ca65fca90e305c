// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.spi.Metrics;
import io.camelredlock.core.spi.Verb;

/**
 * Detects whether a process needed a second round for its last fencing token. An extension just before the grant can
 * only be that round (S-F3).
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
