// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import io.camelredlock.component.internal.outline.ConsumerProfile;
import io.camelredlock.core.Ticker;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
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

    /** Whether the source delivers a failed item again, and no handler keeps the failure for a lost lease from it. */
    boolean redelivers() {
        return outlook.consumer().has(ConsumerProfile.Trait.REDELIVERS)
                && outlook.warnings().isEmpty();
    }

    /** Call this before a first step of the route, so that {@link #isItem} can tell the item from its copies in any route. */
    void noteItem(Exchange exchange) {
        if (takesLeases && redelivers() && route.equals(ExchangeHelper.getRoute(exchange))) {
            origins.follow(exchange, false);
        }
    }

    /** Whether the consumer has created this very exchange. A route that computes the scheme of its lock may have no origins. */
    boolean isItem(Exchange exchange) {
        return (takesLeases || outlook.needsOrigins())
                ? origins.isItem(exchange)
                : route.equals(ExchangeHelper.getRoute(exchange))
                        && exchange.getProperty(ExchangePropertyKey.CORRELATION_ID) == null;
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
