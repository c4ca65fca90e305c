// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import io.camelredlock.component.internal.cluster.fitness.RouteProgress;
import io.camelredlock.component.internal.exchange.source.HoldBackLimit;
import io.camelredlock.component.internal.exchange.source.OriginTracer;
import io.camelredlock.component.internal.exchange.source.SourceRoute;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.spi.Ticker;
import java.util.function.LongConsumer;
import org.apache.camel.Exchange;

/**
 * Tells how long an item that its source would forget pauses for a lease in doubt: as long as it would be held back at
 * a lock step. One thread at a time uses an instance.
 */
public final class PausedItem {

    private final Ticker ticker;
    private final long beganNanos;
    private final HoldBackLimit limit;
    private final LongConsumer heldFor;
    private final RouteStopCheck stop;

    /** Call this on the thread of the step. */
    PausedItem(SourceRoute source, Exchange exchange, Redlock redlock) {
        ticker = redlock.ticker();
        beganNanos = ticker.nanosNotAhead();
        source.origins.use(ticker);
        OriginTracer.Trace trace = source.origins.follow(exchange, true);
        limit = source.limitFor(trace, ticker);
        Runnable excuse = RouteProgress.excuseOf(exchange);
        heldFor = trace.origin().countWait().andThen(_ -> excuse.run());
        stop = new RouteStopCheck(source, exchange, redlock, redlock.options().timeout());
    }

    /** Counts the pause so far as time in which the item was held back, and returns whether it has any left. */
    public boolean hasTimeLeft() {
        long paused = ticker.nanosNotAhead() - beganNanos;
        heldFor.accept(paused);
        return paused < limit.time().toNanos();
    }

    /** Whether the item must give up now, because its route stops or its term has ended. */
    public boolean mustGiveUp() {
        return stop.endsDoubt(ticker.nanosNotAhead());
    }
}
