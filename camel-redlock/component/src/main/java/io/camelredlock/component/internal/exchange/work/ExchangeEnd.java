// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.HoldingExchange;
import io.camelredlock.component.internal.exchange.hold.ReentryCount.LockEntry;
import io.camelredlock.component.internal.exchange.hold.ReleaseThrottle;
import io.camelredlock.component.internal.exchange.hold.Use;
import io.camelredlock.component.internal.exchange.transaction.OrderedCompletion;
import io.camelredlock.component.internal.support.camel.ForcedStop;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.spi.SynchronizationRouteAware;

/**
 * The completion that ends the uses of one {@link HoldingExchange}. It stays with its exchange when Camel moves the
 * other completions to a queue. It runs last, so a lock lasts until Camel has moved the file or acknowledged the
 * message. Thread-safe.
 */
final class ExchangeEnd extends OrderedCompletion implements SynchronizationRouteAware {

    private final HoldingExchange holder;

    ExchangeEnd(HoldingExchange holder) {
        super(LOCKS_END);
        this.holder = holder;
    }

    @Override
    public boolean allowHandover() {
        return false;
    }

    @Override
    public SynchronizationRouteAware getRouteSynchronization() {
        return this;
    }

    @Override
    public void onBeforeRoute(Route route, Exchange exchange) {}

    /** Leaves the locks as often as this route has entered them. A manual lock ends if nothing else has entered it. */
    @Override
    public void onAfterRoute(Route route, Exchange exchange) {
        LockEntry over = LockEntry.of(exchange, route);
        for (Use use : holder.uses.enteredBy(over)) {
            if (use.entries().end(over) && use.hold().isManual()) {
                use.hold().turns().leave(ExchangeWork.lineageOf(exchange), true);
                use.hold().release();
            }
        }
    }

    /** Lets others enter, and leaves what the copy has sent to a queue. Its other leases last for the unit of work. */
    @Override
    public void afterCopy(Exchange copy) {
        holder.finish();
        for (Use use : holder.uses.all()) {
            if (use.isSender()) {
                use.end(ReleaseRule.keeperOf(use, copy));
            }
            use.finish();
        }
    }

    /** Ended uses stay in the set, so that running copies can see that they are unprotected. */
    @Override
    public void onDone(Exchange exchange) {
        holder.finish();
        holder.activity.end();
        boolean mayStillWork = ForcedStop.hasEnded(exchange);
        boolean hadNamedLock = false;
        ReleaseThrottle throttle = new ReleaseThrottle();
        for (Use use : holder.uses.all()) {
            Hold hold = use.hold();
            boolean isDue = use.isOpen() && !hold.isManual();
            hadNamedLock |= isDue && !hold.names().isEmpty();
            if (isDue && mayStillWork) {
                hold.abandonForGood();
            }
            use.end(ReleaseRule.keeperOf(use, exchange));
            if (isDue) {
                throttle.after(hold);
            }
        }
        if (hadNamedLock) {
            KameletLocks.afterEnd(exchange);
        }
        SeenHolds.forgetEnded(exchange);
    }
}
