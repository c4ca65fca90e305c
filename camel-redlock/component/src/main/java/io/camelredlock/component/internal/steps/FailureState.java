// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.steps;

import java.util.List;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangeExtension;
import org.apache.camel.ExchangePropertyKey;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the marks that a failure leaves on an exchange as it passes Camel's handlers. If one of them stayed after the
 * application has caught the failure, Camel could skip the remaining steps and report a success. Immutable.
 */
final class FailureState {

    private static final List<ExchangePropertyKey> PROPERTIES = List.of(
            ExchangePropertyKey.EXCEPTION_CAUGHT,
            ExchangePropertyKey.FAILURE_ENDPOINT,
            ExchangePropertyKey.FATAL_FALLBACK_ERROR_HANDLER,
            ExchangePropertyKey.TRY_ROUTE_BLOCK);

    private final @Nullable Exception exception;
    private final @Nullable Boolean errorHandlerHandled;
    private final boolean failureHandled;
    private final boolean redeliveryExhausted;
    private final boolean routeStop;
    private final @Nullable Object[] properties = new Object[PROPERTIES.size()];

    FailureState(Exchange exchange) {
        ExchangeExtension marks = exchange.getExchangeExtension();
        exception = exchange.getException();
        errorHandlerHandled = marks.getErrorHandlerHandled();
        failureHandled = marks.isFailureHandled();
        redeliveryExhausted = marks.isRedeliveryExhausted();
        routeStop = exchange.isRouteStop();
        for (int i = 0; i < properties.length; i++) {
            properties[i] = exchange.getProperty(PROPERTIES.get(i));
        }
    }

    void restore(Exchange exchange) {
        ExchangeExtension marks = exchange.getExchangeExtension();
        exchange.setException(exception);
        marks.setErrorHandlerHandled(errorHandlerHandled);
        marks.setFailureHandled(failureHandled);
        marks.setRedeliveryExhausted(redeliveryExhausted);
        exchange.setRouteStop(routeStop);
        for (int i = 0; i < properties.length; i++) {
            exchange.setProperty(PROPERTIES.get(i), properties[i]);
        }
    }
}
