// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import java.util.List;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.spi.Synchronization;

/**
 * Returns the locks to an exchange when a step took them and then failed. A full seda queue does that: it takes the completions of an
 * exchange before it rejects the exchange.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 *
 * @param owned the completions that hold the exchange's locks before the step
 */
public record LockTransfer(List<? extends Synchronization> owned) {

    private static final String PASSED_ON = "CamelRedlockPassedOn";

    public void afterStep(Exchange exchange) {
        for (Synchronization locks : owned) {
            if (!exchange.getExchangeExtension().containsOnCompletion(locks)) {
                settle(locks, exchange);
            }
        }
    }

    private static void settle(Synchronization taken, Exchange exchange) {
        Exception failure = exchange.getException();
        if (failure == null) {
            exchange.setProperty(PASSED_ON, taken);
        } else if (!hasPassedOn(taken, exchange)
                && exchange.getProperty(ExchangePropertyKey.EXCEPTION_CAUGHT) != failure) {
            // If the failure was caught, its handler has passed the locks on.
            exchange.getExchangeExtension().addOnCompletion(taken);
        }
    }

    public static boolean hasPassedOn(Synchronization locks, Exchange exchange) {
        return exchange.getProperty(PASSED_ON) == locks;
    }
}
