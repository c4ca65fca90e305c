// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.transaction.CurrentTransaction;
import io.camelredlock.component.internal.support.camel.ErrorHandlerDetection;
import io.camelredlock.component.internal.support.camel.ExchangeCopyKinds;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.Route;
import org.apache.camel.support.ExchangeHelper;

/** Reads the route, step, round and transaction in which an exchange asks for a lease. */
final class Sites {

    private Sites() {}

    /** Call this on the thread of the step. */
    static Hold.Site of(Exchange exchange) {
        Route route = ExchangeHelper.getRoute(exchange);
        Object index = exchange.getProperty(ExchangePropertyKey.LOOP_INDEX);
        return new Hold.Site(
                exchange.getExchangeId(),
                route,
                route == null ? exchange.getFromRouteId() : route.getRouteId(),
                exchange.getExchangeExtension().getHistoryNodeId(),
                index != null || ExchangeCopyKinds.isPart(exchange) ? exchange.getExchangeId() + "/" + index : null,
                CurrentTransaction.current(exchange),
                ErrorHandlerDetection.isInCompletion(exchange));
    }
}
