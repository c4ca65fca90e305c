// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import io.camelredlock.core.ClockSample;
import java.util.ArrayList;
import java.util.List;

/**
 * Detects that a node's clock moved against ours within the length of a lease (S-T4). A step that is undone between two
 * samples is invisible, so a long gap counts as a step. Samples are merged into slices of time to keep the cost constant.
 * Not thread-safe.
 */
public final class ClockSkewDetector {

    private static final int SLICES = 8;
    private static final long RESOLUTION_NANOS = 1_000_000;

    /** The bounds of the node's offset during one slice. */
    private static final class Slice {
        private final long fromNanos;
        private long highest = Long.MIN_VALUE;
        private long lowest = Long.MAX_VALUE;

        Slice(long fromNanos) {
            this.fromNanos = fromNanos;
        }
    }

    private final long windowNanos;
    private final long slowestNanos;
    private final long toleranceNanos;
    private final long longestGapNanos;
    private final List<Slice> slices = new ArrayList<>();

    private boolean movedUnseen;
    private long lastNanos;

    /**
     * Creates a detector without samples.
     *
     * @param windowNanos the length of the longest lease
     * @param slowestNanos the longest usable round trip: half the tolerance, so that two slow samples never look like a step
     * @param longestGapNanos the longest time between two samples
     */
    ClockSkewDetector(long windowNanos, long slowestNanos, long longestGapNanos) {
        this.windowNanos = windowNanos;
        this.slowestNanos = slowestNanos;
        this.toleranceNanos = 2 * slowestNanos;
        this.longestGapNanos = longestGapNanos;
    }

    /**
     * Whether the round trip was fast enough to prove a steady clock. Nodes round their time down to milliseconds, so two
     * samples near the limit can look like a step. The second then counts as slow, which costs a recheck instead of a wait.
     */
    boolean isUsable(ClockSample sample) {
        return ClockSamples.isWithin(sample, slowestNanos - RESOLUTION_NANOS)
                || (ClockSamples.isWithin(sample, slowestNanos) && !mayBeRounding(sample));
    }

    private boolean mayBeRounding(ClockSample sample) {
        long excess =
                spreadWith(ClockSamples.mostAheadNanos(sample), ClockSamples.leastAheadNanos(sample)) - toleranceNanos;
        return excess > 0 && excess <= RESOLUTION_NANOS;
    }

    /**
     * Records a sample. A slow sample can prove a step, but never a steady clock.
     *
     * @return false if the clock moved or may have moved
     */
    boolean observe(ClockSample sample) {
        if (sample.nodeMillis() == 0) {
            return true;
        }
        long high = ClockSamples.mostAheadNanos(sample);
        long low = ClockSamples.leastAheadNanos(sample);
        if (!isUsable(sample)) {
            boolean moved = hasMovedTo(high, low); // too vague to compare later samples with, so the earlier ones stay
            movedUnseen |= moved;
            return !moved;
        }
        add(sample.receivedNanos(), high, low);
        forget(sample.receivedNanos());
        boolean hasGap = slices.size() > 1 && sample.receivedNanos() - lastNanos > longestGapNanos;
        boolean steppedBack = movedUnseen; // or stayed where the slow answer saw it, or moved on
        movedUnseen = false;
        lastNanos = sample.receivedNanos();
        if (!hasGap && !steppedBack && spread() <= toleranceNanos) {
            return true;
        }
        slices.clear(); // the caller distrusts the node for one window; old samples would double that
        add(sample.receivedNanos(), high, low);
        return false;
    }

    private void add(long nowNanos, long high, long low) {
        if (slices.isEmpty() || nowNanos - slices.get(slices.size() - 1).fromNanos > windowNanos / SLICES) {
            slices.add(new Slice(nowNanos));
        }
        Slice last = slices.get(slices.size() - 1);
        last.highest = Math.max(last.highest, high);
        last.lowest = Math.min(last.lowest, low);
    }

    /** Whether an offset within these bounds proves a step. */
    private boolean hasMovedTo(long high, long low) {
        return slices.stream()
                .anyMatch(slice -> low - slice.highest > toleranceNanos || slice.lowest - high > toleranceNanos);
    }

    /** Keeps the slices within the window and the last one before it. */
    private void forget(long nowNanos) {
        while (slices.size() > 1 && nowNanos - slices.get(1).fromNanos > windowNanos) {
            slices.remove(0);
        }
    }

    private long spread() {
        return spreadWith(Long.MIN_VALUE, Long.MAX_VALUE);
    }

    private long spreadWith(long high, long low) {
        long highest = high;
        long lowest = low;
        for (Slice slice : slices) {
            highest = Math.max(highest, slice.highest);
            lowest = Math.min(lowest, slice.lowest);
        }
        return highest - lowest;
    }
}
