// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.time;

import io.camelredlock.core.ClockSample;
import io.camelredlock.core.Evidence;
import io.camelredlock.core.Ticker;

/**
 * Time that has really passed, which alone may end a wait for somebody else's lease. The {@link Ticker} that ends our own
 * leases can be ahead of it by steps of the wall clock. Instants of the two clocks must not be compared.
 */
public record PassedTime(Ticker ticker) {

    /** Now or a little earlier, read cheaply: whether a wait is over. */
    public long notAhead() {
        long nanos = ticker.nanosNotAhead();
        return nanos - ticker.doubtfulNanos(); // read last, so that a step between the two makes it earlier
    }

    /** Now or a little later: when a wait begins. */
    public long notBehind() {
        long doubtful = ticker.doubtfulNanos();
        return ticker.nanos() - doubtful;
    }

    /** What a reply showed, at instants of this clock. */
    public Evidence of(Evidence shown) {
        long doubtful = ticker.doubtfulNanos();
        ClockSample clock = shown.clock();
        if (doubtful == 0 || clock.nodeMillis() == 0) {
            return shown;
        }
        ClockSample passed =
                new ClockSample(clock.nodeMillis(), clock.sentNanos() - doubtful, clock.receivedNanos() - doubtful);
        return new Evidence(shown.incarnation(), passed, shown.vanished(), shown.neverClean(), shown.mandate());
    }
}
