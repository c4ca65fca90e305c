// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.camel;

import java.util.Collection;
import java.util.Optional;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.Route;
import org.apache.camel.support.ExchangeHelper;

/**
 * Recognises the steps of error handlers and of onCompletion by the properties that Camel leaves on the exchange. The
 * checks that fail an exchange after a lost lock or an ended term must let such steps run, or the route could not
 * handle that very failure.
 */
public final class ErrorHandlerDetection {

    /**
     * The failure that an error handler has dealt with, after which the route has continued. Camel leaves the
     * properties of that handler set.
     */
    private static final ProtectedExchangeProperty<Optional<Object>> PAST_FAILURE =
            new ProtectedExchangeProperty<>("CamelRedlockPastFailure");

    private ErrorHandlerDetection() {}

    /** Whether the exchange is in an error handler or in onCompletion. */
    public static boolean isInHandler(Exchange exchange) {
        return isInErrorHandler(exchange) || isInCompletion(exchange);
    }

    /**
     * Whether the exchange is in an error handler. Camel sets the failure endpoint only there, whereas its other
     * properties also remain after a redelivery.
     */
    public static boolean isInErrorHandler(Exchange exchange) {
        if (exchange.getProperty(ExchangePropertyKey.FAILURE_ENDPOINT) == null) {
            return false;
        }
        Optional<Object> past = PAST_FAILURE.get(exchange);
        return past == null || (caught(exchange).isPresent() && !past.equals(caught(exchange)));
    }

    /**
     * Whether an error handler is waiting for the exchange, also in a route that it has called. Unlike the failure
     * endpoint, the property that this reads needs no earlier send, and ends with the handler.
     */
    public static boolean isAwaitedByErrorHandler(Exchange exchange) {
        return exchange.getProperty(ExchangePropertyKey.FATAL_FALLBACK_ERROR_HANDLER) instanceof Collection<?> handlers
                && !handlers.isEmpty();
    }

    /** Reports a step outside all handlers. If it belongs to the route that has failed, that route has continued. */
    public static void beforeOrdinaryStep(Exchange exchange) {
        Route route = isInErrorHandler(exchange) ? ExchangeHelper.getRoute(exchange) : null;
        if (route != null && route.getRouteId().equals(exchange.getProperty(ExchangePropertyKey.FAILURE_ROUTE_ID))) {
            PAST_FAILURE.set(exchange, caught(exchange));
        }
    }

    /** Reports the end of a step that began outside all handlers. A handler follows only if the step has failed. */
    public static void afterOrdinaryStep(Exchange exchange) {
        if (exchange.getProperty(ExchangePropertyKey.FAILURE_ENDPOINT) != null || PAST_FAILURE.get(exchange) != null) {
            boolean continues = exchange.getException() == null
                    && !Boolean.TRUE.equals(exchange.getExchangeExtension().getErrorHandlerHandled());
            PAST_FAILURE.set(exchange, continues ? caught(exchange) : null);
        }
    }

    /**
     * Clears Camel's note that an error handler has handled a failure, which a part may have left on the exchange. Call
     * this before you fail an exchange after its step, or Camel would treat the new failure as handled too.
     */
    public static void forgetHandled(Exchange exchange) {
        if (Boolean.TRUE.equals(exchange.getExchangeExtension().getErrorHandlerHandled())) {
            exchange.getExchangeExtension().setErrorHandlerHandled(null);
        }
    }

    /**
     * Fails the exchange and marks it for rollback, which is the only way to make Camel skip its redeliveries and still
     * run onException. That clears the mark. In a doTry it sets no mark, because nothing would clear it there.
     */
    public static void failWithoutRedelivery(Exchange exchange, Exception failure) {
        exchange.setException(failure);
        if (!exchange.getProperty(ExchangePropertyKey.TRY_ROUTE_BLOCK, false, boolean.class)) {
            exchange.setRollbackOnly(true);
        }
    }

    private static Optional<Object> caught(Exchange exchange) {
        return Optional.ofNullable(exchange.getProperty(ExchangePropertyKey.EXCEPTION_CAUGHT));
    }

    public static boolean isInCompletion(Exchange exchange) {
        return exchange.getProperty(ExchangePropertyKey.ON_COMPLETION) != null;
    }
}
