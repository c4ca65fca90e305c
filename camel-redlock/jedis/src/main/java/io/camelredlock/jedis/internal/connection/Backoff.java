// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Lengthens the pause between attempts to connect, with jitter, so that members do not flood a server that is down or
 * has just come back.
 */
public final class Backoff {

    private static final long FIRST_NANOS = Duration.ofMillis(50).toNanos();
    private static final long LONGEST_NANOS = Duration.ofMillis(400).toNanos();

    private final RandomGenerator random;
    private long nextNanos = FIRST_NANOS;

    public Backoff(RandomGenerator random) {
        this.random = random;
    }

    /** Returns between half and all of the current pause, then doubles the pause. */
    public long takePauseNanos() {
        long pause = nextNanos / 2 + random.nextLong(nextNanos / 2 + 1);
        nextNanos = Math.min(2 * nextNanos, LONGEST_NANOS);
        return pause;
    }

    /** Starts again with the shortest pause. */
    public void reset() {
        nextNanos = FIRST_NANOS;
    }
}
