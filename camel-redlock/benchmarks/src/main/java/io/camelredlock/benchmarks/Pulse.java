// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import java.time.Duration;

/** The longest gap in something that happens again and again, less its usual period. Thread-safe. */
final class Pulse {

    private static final Duration SILENCE = Duration.ofSeconds(1);

    private final Duration period;
    private boolean hasBegun;
    private long lastNanos;
    private long longestNanos;

    Pulse(Duration period) {
        this.period = period;
    }

    synchronized void beat() {
        longestNanos = Math.max(longestNanos, openGapNanos());
        lastNanos = System.nanoTime();
        hasBegun = true;
    }

    synchronized void forgetGaps() {
        longestNanos = 0;
    }

    synchronized boolean isSilent() {
        return openGapNanos() > SILENCE.toNanos();
    }

    /** Includes a gap that is still open. Not a number if nothing has ever happened. */
    synchronized double longestGapSeconds() {
        return hasBegun ? Math.max(longestNanos, openGapNanos()) / 1e9 : Double.NaN;
    }

    private long openGapNanos() {
        return hasBegun ? System.nanoTime() - lastNanos - period.toNanos() : 0;
    }
}
