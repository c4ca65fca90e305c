// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import io.camelredlock.core.spi.ClockSample;
import java.util.ArrayList;
import java.util.List;

/**
 * Bounds how far a node's clock can have moved forward against ours within the time that the longest lease lasts
 * (S-T4). The bound is the largest rise from one sample to a later one, so a step still counts after it was undone. It
 * includes the time that the replies took. Samples are merged into slices of time to keep the cost constant. Not
 * thread-safe.
 */
final class ClockJumpBound {

    private static final int SLICES = 8;

    /** Nodes round their time down to milliseconds. */
    private static final long ROUNDING_NANOS = 2_000_000;

    /** The offsets of the node's clock that are possible during one slice. Its samples are all slow or all fast. */
    private static final class Slice {
        private final long fromNanos;
        private final boolean isSlow;
        private long highest = Long.MIN_VALUE;
        private long lowest = Long.MAX_VALUE;
        private long rise;

        // The lower and the upper bound of the offsets that fit every sample of the slice.
        private long sharedLow = Long.MIN_VALUE;
        private long sharedHigh = Long.MAX_VALUE;

        Slice(long fromNanos, boolean isSlow) {
            this.fromNanos = fromNanos;
            this.isSlow = isSlow;
        }

        void add(long low, long high) {
            highest = Math.max(highest, high);
            lowest = Math.min(lowest, low);
            rise = Math.max(rise, high - lowest);
            sharedLow = Math.max(sharedLow, low);
            sharedHigh = Math.min(sharedHigh, high);
        }

        boolean fits(long low, long high) {
            return sharedLow <= high + ROUNDING_NANOS && sharedHigh >= low - ROUNDING_NANOS;
        }
    }

    private final long windowNanos;
    private final long slowNanos;
    private final long longestGapNanos;
    private final List<Slice> slices = new ArrayList<>();
    private long lastFastNanos;

    /** A sample is slow if it takes longer than {@code slowNanos}. */
    ClockJumpBound(long windowNanos, long slowNanos, long longestGapNanos) {
        this.windowNanos = windowNanos;
        this.slowNanos = slowNanos;
        this.longestGapNanos = longestGapNanos;
    }

    /** A new instance with the same limits and no samples. */
    ClockJumpBound cleared() {
        return new ClockJumpBound(windowNanos, slowNanos, longestGapNanos);
    }

    void observe(ClockSample sample) {
        long nowNanos = sample.receivedNanos();
        long low = ClockOffsets.leastAheadNanos(sample);
        long high = ClockOffsets.mostAheadNanos(sample);
        boolean isSlow = sample.tookNanos() > slowNanos;
        if (!isSlow && nowNanos - lastFastNanos <= longestGapNanos) {
            dropSlowSamples(low, high);
        }
        if (!isSlow || slices.isEmpty()) {
            lastFastNanos = sample.sentNanos();
        }
        if (slices.isEmpty() || last().isSlow != isSlow || nowNanos - last().fromNanos > windowNanos / SLICES) {
            slices.add(new Slice(nowNanos, isSlow));
        }
        last().add(low, high);
        while (slices.size() > 1 && nowNanos - slices.get(1).fromNanos > windowNanos) {
            slices.remove(0); // keeps the last slice before the window
        }
    }

    /**
     * Drops the slow samples that precede this fast one. Between two fast ones they add only uncertainty, unless they
     * show another offset. If they stayed, one slow reply would lengthen waits for the whole window.
     */
    private void dropSlowSamples(long low, long high) {
        while (!slices.isEmpty() && last().isSlow && last().fits(low, high)) {
            slices.removeLast();
        }
    }

    private Slice last() {
        return slices.getLast();
    }

    /** Returns the bound. */
    long nanos() {
        long rise = 0;
        long lowest = Long.MAX_VALUE;
        for (Slice slice : slices) {
            long sinceEarlierSlices = lowest == Long.MAX_VALUE ? 0 : slice.highest - lowest;
            rise = Math.max(rise, Math.max(slice.rise, sinceEarlierSlices));
            lowest = Math.min(lowest, slice.lowest);
        }
        return rise;
    }
}
