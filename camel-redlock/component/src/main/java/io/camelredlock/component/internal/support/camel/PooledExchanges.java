// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import org.apache.camel.CamelContext;
import org.apache.camel.ExtendedCamelContext;

/**
 * Knows whether a context pools its exchanges. Camel then breaks a {@code master:} route in its member's second term,
 * and does not complete every exchange, so the lock of a step can stay held.
 */
public final class PooledExchanges {

    private PooledExchanges() {}

    public static boolean areOn(CamelContext context) {
        ExtendedCamelContext camel = context.getCamelContextExtension();
        return camel.getExchangeFactory().isPooled()
                || camel.getProcessorExchangeFactory().isPooled();
    }

    /** Throws if the context pools its exchanges. The subject begins the message. */
    public static void refuse(CamelContext context, String subject) {
        if (areOn(context)) {
            throw new IllegalStateException(subject + " cannot run with pooled exchanges. With those, Camel breaks a"
                    + " master: route when its member leads for the second time, and leaves the locks of steps held."
                    + " Remove camel.main.exchange-factory=pooled, or the pooled factories that your code sets");
        }
    }
}
