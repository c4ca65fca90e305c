// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

/** The clocks of an engine. Thread-safe. */
public interface Ticker {

    /**
     * Returns nanoseconds since an arbitrary instant, for deadlines. The clock never goes back and keeps running while
     * the machine is suspended (S-L1). Compare values only by their difference.
     */
    long nanos();

    /**
     * A cheaper {@link #nanos} that may not have noticed a suspension yet. It suits pauses and round starts, where a
     * time that is too early is safe.
     */
    default long nanosNotAhead() {
        return nanos();
    }

    /**
     * Returns how much of {@link #nanos} may come from steps of the wall clock; the value never shrinks. A step may end
     * our leases early, but must not shorten the wait for another holder's lease.
     */
    default long doubtfulNanos() {
        return 0;
    }

    /** Returns the wall clock in epoch milliseconds. The engine uses it only to propose fencing tokens. */
    long wallMillis();
}
