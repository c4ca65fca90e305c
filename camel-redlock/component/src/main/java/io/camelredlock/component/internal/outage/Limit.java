// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import java.time.Duration;

/**
 * How long an exchange may be held back.
 *
 * @param cause what sets the limit, in words for a message
 */
record Limit(Duration time, String cause) {

    static final Limit HOUR = new Limit(Duration.ofHours(1), "the limit of one hour");

    /** Leaves a fifth of somebody else's time-out for the work. */
    static Limit within(Duration timeout, String cause) {
        return HOUR.orShorter(new Limit(Duration.ofMillis(timeout.toMillis() / 5 * 4), cause));
    }

    static Limit ofTransaction(Duration timeout) {
        return within(timeout, "the time-out of its transaction");
    }

    /** The rest of somebody else's time-out. {@link #HOUR} stands for none. */
    Limit runningSince(Moment start) {
        return equals(HOUR) ? this : minus(start.age());
    }

    Limit minus(Duration used) {
        return new Limit(time.minus(used), cause);
    }

    Limit orShorter(Limit other) {
        return other.time.compareTo(time) < 0 ? other : this;
    }
}
