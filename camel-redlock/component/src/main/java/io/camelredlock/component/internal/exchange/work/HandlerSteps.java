// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.internal.support.camel.ErrorHandlerDetection;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.Route;
import org.apache.camel.support.ExchangeHelper;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the steps of error handlers and of onCompletion by the properties that Camel leaves on the exchange. The
 * checks that fail an exchange after a lost lock or an ended term must let such steps run, or the route could not
 * handle that very failure.
 *
 * <p>Camel's mark stays when a handler lets the route continue, so we note the failure that is over:
 *
 * <pre>
 * step 1 fails with E                    the failure endpoint is set, and E is the caught exception
 * onException(E).continued(true) runs    in a handler
 * step 2 of the same route begins        E becomes the past failure, so this is no handler
 * step 3 fails with F                    the past failure is cleared, and F's handler counts as one
 * </pre>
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

    /**
     * Reports the end of a step that began outside all error handlers, which includes one in a doCatch. A route that it
     * has called may have continued after a failure. An error handler follows only if the step itself has failed.
     */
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
