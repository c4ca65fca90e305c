// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.source;

import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import io.camelredlock.core.spi.Ticker;
import java.util.function.BooleanSupplier;
import org.apache.camel.Route;

/**
 * A route that consumes from a queue, topic, folder or table, and whose exchanges may therefore be <i>held back</i>:
 * they wait for a lock until an outage of Redis is over. A schedule that fetches a file counts
 * too. This class has what the steps need to know of the route. Thread-safe.
 */
public final class SourceRoute {

    /** Says how an outage would affect the items of the route. */
    public final RouteOutageRisks outlook;

    public final OriginTracer origins;
    public final Route route;
    public final ExchangeTerms terms;

    /**
     * Whether the acknowledgement of an item that ends after its term could destroy another item. That needs
     * {@code master:}, because only that stops a consumer while its item runs. A route policy waits for the
     * item.
     */
    public final boolean harmsIfLate;

    private final BooleanSupplier hasJavaLocks;

    /** {@code hasJavaLocks} says whether the application's own code has got the engine, and so may lock in any step. */
    public SourceRoute(Route route, RouteOutageRisks outlook, BooleanSupplier hasJavaLocks) {
        this.hasJavaLocks = hasJavaLocks;
        this.route = route;
        this.outlook = outlook;
        this.harmsIfLate = outlook.consumer().has(Trait.HARMS_IF_LATE) && RouteNamespaces.isMaster(route);
        this.origins = new OriginTracer(route.getRouteId());
        this.terms = new ExchangeTerms(route, outlook);
    }

    /** Whether a lock failure can reach the items of the route. Any other route is spared all cost. */
    public boolean isWatched() {
        return outlook.mayMeetLeases() || hasJavaLocks.getAsBoolean();
    }

    /** Whether {@code GiveBack} returns its items after such a failure. */
    public boolean givesBack() {
        return outlook.redelivery().isExpected() && isWatched();
    }

    /** Returns how much longer the exchange may be held back. Call this on the thread of the step. */
    public HoldBackLimit limitFor(OriginTracer.Trace trace, Ticker ticker) {
        HoldBackLimit limit = trace.origin()
                .restOf(outlook.ofConsumer(), outlook.ofDelivery())
                .orShorter(TransactionTimeouts.ofThread(ticker));
        TimeoutStart transaction = trace.transaction();
        return transaction == null
                ? limit
                : limit.orShorter(outlook.ofTransactions().runningSince(transaction));
    }
}
