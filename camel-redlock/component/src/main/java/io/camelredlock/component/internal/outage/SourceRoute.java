// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import io.camelredlock.component.internal.camel.ErrorHandlerDetection;
import io.camelredlock.component.internal.outline.ConsumerProfile;
import io.camelredlock.core.Ticker;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.support.ExchangeHelper;

/** A route that consumes from a queue, topic, folder or table, and whose exchanges may therefore be held back. Thread-safe. */
final class SourceRoute {

    final RouteOutageRisks outlook;
    final OriginTracer origins;
    final Route route;
    final ExchangeTerms terms;
    final boolean takesLeases;

    SourceRoute(Route route, RouteOutageRisks outlook, boolean takesLeases) {
        this.takesLeases = takesLeases;
        this.route = route;
        this.outlook = outlook;
        this.origins = new OriginTracer(route.getRouteId());
        this.terms = new ExchangeTerms(route, outlook);
    }

    /** Whether a failure of the exchange brings its item again. Without origins, a called route may be running a wire tap's copy. */
    boolean redelivers(Exchange exchange) {
        if (!outlook.consumer().has(ConsumerProfile.Trait.REDELIVERS)
                || ErrorHandlerDetection.isInCompletion(exchange)) {
            return false;
        }
        return outlook.needsOrigins()
                ? origins.follow(exchange, true).origin().isOfConsumer()
                : route.equals(ExchangeHelper.getRoute(exchange)) && !OriginTracer.isAggregate(exchange);
    }

    /** Returns how much longer the exchange may be held back. Call this on the thread of the step. */
    HoldBackLimit limitFor(OriginTracer.Trace trace, Ticker ticker) {
        HoldBackLimit limit = trace.origin()
                .restOf(outlook.ofConsumer(), outlook.ofDelivery())
                .orShorter(TransactionTimeouts.ofThread(ticker));
        TimeoutStart transaction = trace.transaction();
        return transaction == null
                ? limit
                : limit.orShorter(outlook.ofTransactions().runningSince(transaction));
    }
}
