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

    /** Ends the wait after 4/5 of the time-out of a broker or transaction, and leaves the rest for the work. */
    static Limit within(Duration timeout, String cause) {
        return HOUR.orShorter(new Limit(Duration.ofMillis(timeout.toMillis() / 5 * 4), cause));
    }

    static Limit ofTransaction(Duration timeout) {
        return within(timeout, "the time-out of its transaction");
    }

    /** Subtracts the time since the start. {@link #HOUR} means that there is no time-out, so it stays. */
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
