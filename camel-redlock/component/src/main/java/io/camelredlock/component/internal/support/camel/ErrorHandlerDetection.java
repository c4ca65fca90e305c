// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import java.util.Collection;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;

/** Reads and sets the marks that Camel's error handlers and onCompletion leave on an exchange. */
public final class ErrorHandlerDetection {

    /** Whether a doTry waits for the exchange. Camel 4.24 hides its own note from the routes that a doTry calls. */
    private static final ProtectedExchangeProperty<Boolean> IN_TRY =
            new ProtectedExchangeProperty<>("CamelRedlockInTry");

    private ErrorHandlerDetection() {}

    /** Notes that the exchange enters a step inside a doTry, and returns the callback for that step. */
    public static AsyncCallback enterStepOfTry(Exchange exchange, AsyncCallback callback) {
        boolean wasInTry = IN_TRY.getOrDefault(exchange, false);
        IN_TRY.setHidden(exchange, true);
        return done -> {
            IN_TRY.setHidden(exchange, wasInTry);
            callback.done(done);
        };
    }

    /**
     * Whether an error handler is waiting for the exchange, also in a route that it has called. Unlike the failure
     * endpoint, the property that this reads needs no earlier send, and ends with the handler.
     */
    public static boolean isAwaitedByErrorHandler(Exchange exchange) {
        return exchange.getProperty(ExchangePropertyKey.FATAL_FALLBACK_ERROR_HANDLER) instanceof Collection<?> handlers
                && !handlers.isEmpty();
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
        if (!Boolean.TRUE.equals(exchange.getProperty(ExchangePropertyKey.TRY_ROUTE_BLOCK, Boolean.class))
                && !IN_TRY.getOrDefault(exchange, false)) {
            exchange.setRollbackOnly(true);
        }
    }

    public static boolean isInCompletion(Exchange exchange) {
        return exchange.getProperty(ExchangePropertyKey.ON_COMPLETION) != null;
    }
}
