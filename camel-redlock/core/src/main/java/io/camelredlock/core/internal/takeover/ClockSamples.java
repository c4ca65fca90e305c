// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import io.camelredlock.core.ClockSample;

/** Bounds the offset between a node's clock and ours (S-T4). Stateless. */
public final class ClockSamples {

    private ClockSamples() {}

    /** The upper bound of the offset. Only differences between offsets are meaningful. */
    public static long mostAheadNanos(ClockSample sample) {
        return sample.nodeMillis() * 1_000_000 - sample.sentNanos();
    }

    /** The lower bound of the offset. */
    public static long leastAheadNanos(ClockSample sample) {
        return sample.nodeMillis() * 1_000_000 - sample.receivedNanos();
    }

    /** Whether the sample has the node's time and took at most {@code slowestNanos}. */
    public static boolean isWithin(ClockSample sample, long slowestNanos) {
        return sample.nodeMillis() > 0 && sample.tookNanos() <= slowestNanos;
    }
}
