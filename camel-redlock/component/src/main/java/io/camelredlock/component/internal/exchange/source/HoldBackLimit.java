// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.source;

import java.time.Duration;

/**
 * How long an exchange may be <i>held back</i>, which means that it waits for its lock through an outage of Redis. The
 * wait must end before a broker delivers the message again or a transaction times out, and after an hour at most.
 *
 * @param cause what sets the limit, in words for a message
 */
public record HoldBackLimit(Duration time, String cause) {

    public static final HoldBackLimit HOUR = new HoldBackLimit(Duration.ofHours(1), "the limit of one hour");

    /** Ends the wait after 4/5 of the time-out of a broker or transaction, and leaves the rest for the work. */
    static HoldBackLimit within(Duration timeout, String cause) {
        return HOUR.orShorter(new HoldBackLimit(Duration.ofMillis(timeout.toMillis() / 5 * 4), cause));
    }

    public static HoldBackLimit ofTransaction(Duration timeout) {
        return within(timeout, "the time-out of its transaction");
    }

    /**
     * Subtracts the time since the start of the time-out. {@link #HOUR} stays as it is, because it means that there is
     * no time-out.
     */
    HoldBackLimit runningSince(TimeoutStart start) {
        return equals(HOUR) ? this : minus(start.age());
    }

    HoldBackLimit minus(Duration used) {
        return new HoldBackLimit(time.minus(used), cause);
    }

    HoldBackLimit orShorter(HoldBackLimit other) {
        return other.time.compareTo(time) < 0 ? other : this;
    }
}
