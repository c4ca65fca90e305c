// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.time;

import io.camelredlock.core.spi.ClockSample;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Ticker;

/**
 * The time that has really passed, which alone may end a takeover wait. The {@link Ticker} can be ahead of it by steps
 * of the wall clock, so never compare instants of the two clocks.
 */
public record SteadyClock(Ticker ticker) {

    /** Now or a little earlier, to check whether a wait is over. */
    public long notAhead() {
        long nanos = ticker.nanosNotAhead();
        return nanos - ticker.doubtfulNanos(); // read last, so that a step between the two makes it earlier
    }

    /** Now or a little later, to start a wait. */
    public long notBehind() {
        long doubtful = ticker.doubtfulNanos();
        return ticker.nanos() - doubtful;
    }

    /** Converts the instants of the evidence to this clock. */
    public Evidence of(Evidence shown) {
        long doubtful = ticker.doubtfulNanos();
        ClockSample clock = shown.clock();
        if (doubtful == 0 || clock.nodeMillis() == 0) {
            return shown;
        }
        ClockSample passed =
                new ClockSample(clock.nodeMillis(), clock.sentNanos() - doubtful, clock.receivedNanos() - doubtful);
        return shown.withClock(passed);
    }
}
