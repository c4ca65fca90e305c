// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.work;

import io.camelredlock.component.internal.camel.ErrorHandlerDetection;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.Route;
import org.apache.camel.support.ExchangeHelper;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the steps of error handlers and of onCompletion by the properties that Camel leaves on the exchange. The
 * checks that fail an exchange after a lost lock or an ended term must let such steps run, or the route could not
 * handle that very failure.
 */
public final class HandlerSteps {

    private HandlerSteps() {}

    /** Whether the exchange is in an error handler or in onCompletion. */
    public static boolean isInHandler(Exchange exchange) {
        return isInErrorHandler(exchange) || ErrorHandlerDetection.isInCompletion(exchange);
    }

    /**
     * Whether the exchange is in an error handler. Camel sets the failure endpoint only there, but leaves it set if the
     * route continues.
     */
    static boolean isInErrorHandler(Exchange exchange) {
        if (exchange.getProperty(ExchangePropertyKey.FAILURE_ENDPOINT) == null) {
            return false;
        }
        ExchangeWork work = ExchangeWork.find(exchange);
        Object caught = caught(exchange);
        return work == null
                || work.pastFailure == null
                || (caught != null && !caught.equals(work.pastFailure.caught()));
    }

    /** Reports a step outside all handlers. If it belongs to the route that has failed, that route has continued. */
    static void beforeOrdinaryStep(ExchangeWork work, Exchange exchange) {
        Route route = isInErrorHandler(exchange) ? ExchangeHelper.getRoute(exchange) : null;
        if (route != null && route.getRouteId().equals(exchange.getProperty(ExchangePropertyKey.FAILURE_ROUTE_ID))) {
            work.pastFailure = new ExchangeWork.PastFailure(caught(exchange));
        }
    }

    /** Reports the end of a step that began outside all handlers. A handler follows only if the step has failed. */
    static void afterOrdinaryStep(ExchangeWork work, Exchange exchange) {
        if (work.pastFailure != null || exchange.getProperty(ExchangePropertyKey.FAILURE_ENDPOINT) != null) {
            boolean continues = exchange.getException() == null
                    && !Boolean.TRUE.equals(exchange.getExchangeExtension().getErrorHandlerHandled());
            work.pastFailure = continues ? new ExchangeWork.PastFailure(caught(exchange)) : null;
        }
    }

    private static @Nullable Object caught(Exchange exchange) {
        return exchange.getProperty(ExchangePropertyKey.EXCEPTION_CAUGHT);
    }
}
