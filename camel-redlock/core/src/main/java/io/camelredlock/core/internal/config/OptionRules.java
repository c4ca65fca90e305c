// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.config;

import java.time.Duration;

/**
 * The checks that options and requests share, so that all of them refuse a bad value in the same words. Each message
 * names the option, its value and the rule.
 */
public final class OptionRules {

    /** The {@code retryCount} that sets no limit. */
    public static final int UNLIMITED = -1;

    private OptionRules() {}

    public static void atLeast(String option, Duration value, Duration least) {
        if (value.compareTo(least) < 0) {
            throw new IllegalArgumentException(option + " " + value + " must be at least " + least);
        }
    }

    public static void atMost(String option, Duration value, String limitName, Duration limit) {
        if (value.compareTo(limit) > 0) {
            throw new IllegalArgumentException(option + " " + value + " must be at most " + limitName + ", " + limit);
        }
    }

    public static void retryCount(int count) {
        if (count < UNLIMITED) {
            throw new IllegalArgumentException(
                    "retryCount " + count + " must be 0 or more, or " + UNLIMITED + " for unlimited");
        }
    }

    /** A ttl must be long enough for the drift to be a small part of it. */
    public static void ttl(Duration ttl, Duration drift) {
        atLeast("ttl", ttl, Duration.ofMillis(100));
        if (ttl.compareTo(drift.multipliedBy(5)) < 0) {
            throw new IllegalArgumentException("ttl " + ttl + " must be at least 5 times the drift margin " + drift
                    + ", which follows from maxTtl and driftFactor");
        }
    }

    /** Refuses an extension period that leaves no time to try again after a failed extension (S-L3). */
    public static void roomToExtend(Duration ttl, Duration drift, Duration margin, Duration period) {
        Duration room = ttl.minus(drift).minus(margin).minus(period);
        Duration needed = ttl.multipliedBy(3).dividedBy(10);
        if (room.compareTo(needed) < 0) {
            throw new IllegalArgumentException("extendPeriod " + period + " and stepDownMargin " + margin
                    + " leave too little of ttl " + ttl + ": ttl - drift " + drift
                    + " - stepDownMargin - extendPeriod must be at least 3/10 of ttl, " + needed);
        }
    }
}
