// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.time;

import java.time.Duration;

/**
 * How long a lease is valid: its ttl from the start of the round, minus the drift margin (S-L2). Instants are
 * nanoseconds of the monotonic clock, which may overflow, so they are compared by difference.
 *
 * @param ttl how long the nodes keep the keys
 * @param drift the margin for clocks that run at different rates
 */
public record LeaseValidity(Duration ttl, Duration drift) {

    /** Stands for no limit. */
    public static final Duration FOREVER = Duration.ofDays(36_500);

    private static final Duration EXPIRY_RESOLUTION = Duration.ofMillis(2);

    public LeaseValidity {
        if (drift.isNegative() || drift.compareTo(ttl) >= 0) {
            throw new IllegalArgumentException("drift " + drift + " must lie in [0, ttl " + ttl + ")");
        }
    }

    /**
     * {@code driftFactor × longest + 2 ms}: nodes expire keys with a resolution of a millisecond, on a cached clock.
     */
    public static Duration drift(Duration longest, double driftFactor) {
        double nanos = Math.ceil(longest.toMillis() * driftFactor * 1_000_000);
        return Duration.ofNanos((long) nanos).plus(EXPIRY_RESOLUTION);
    }

    /** Caps the duration at a hundred years, so that sums of nanoseconds do not overflow. */
    public static Duration finite(Duration value) {
        if (value.isNegative()) {
            return value.compareTo(FOREVER.negated()) < 0 ? FOREVER.negated() : value;
        }
        return value.compareTo(FOREVER) > 0 ? FOREVER : value;
    }

    /** The deadline that a round with this start gives its lease. */
    public long deadline(long roundStartNanos) {
        return roundStartNanos + ttl.minus(drift).toNanos();
    }

    /** The later of two deadlines. */
    public static long later(long oneNanos, long otherNanos) {
        return oneNanos - otherNanos >= 0 ? oneNanos : otherNanos;
    }

    /** The earlier of two deadlines. */
    public static long earlier(long oneNanos, long otherNanos) {
        return oneNanos - otherNanos <= 0 ? oneNanos : otherNanos;
    }
}
