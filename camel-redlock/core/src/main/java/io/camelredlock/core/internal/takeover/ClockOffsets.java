// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import io.camelredlock.core.spi.ClockSample;

/**
 * Bounds the offset between a node's clock and ours, to detect a step that may have expired keys early (S-T4). Only
 * bounds are known, because the node read its clock at some time between our command and its reply. Stateless.
 */
final class ClockOffsets {

    private ClockOffsets() {}

    /** The upper bound of the offset. Only differences between offsets are meaningful. */
    static long mostAheadNanos(ClockSample sample) {
        return sample.nodeMillis() * 1_000_000 - sample.sentNanos();
    }

    /** The lower bound of the offset. */
    static long leastAheadNanos(ClockSample sample) {
        return sample.nodeMillis() * 1_000_000 - sample.receivedNanos();
    }

    /**
     * How far the node's clock must at least have moved against ours between the samples; negative if it moved back.
     */
    static long leastStepNanos(ClockSample before, ClockSample after) {
        long forward = leastAheadNanos(after) - mostAheadNanos(before);
        long backward = leastAheadNanos(before) - mostAheadNanos(after);
        return forward > 0 ? forward : -Math.max(0, backward);
    }

    /** Whether the sample has the node's time and took at most {@code slowestNanos}. */
    static boolean isWithin(ClockSample sample, long slowestNanos) {
        return sample.nodeMillis() > 0 && sample.tookNanos() <= slowestNanos;
    }
}
