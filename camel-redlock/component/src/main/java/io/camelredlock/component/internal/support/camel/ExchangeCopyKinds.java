// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;

/**
 * Tells the kinds of copies of an exchange apart by the properties that Camel leaves on them. The locks need that,
 * because a copy that its original waits for, such as a part of a split, may work under the original's lock, whereas a
 * wire tap's copy runs on its own.
 */
public final class ExchangeCopyKinds {

    private ExchangeCopyKinds() {}

    /**
     * Whether the original may be waiting for this copy. Camel sets no correlation id on a copy that it does not wait
     * for. An exchange whose correlation id is its own id is an original that has taken over the results of a copy.
     */
    public static boolean isAwaited(Exchange exchange) {
        Object original = exchange.getProperty(ExchangePropertyKey.CORRELATION_ID);
        return original != null
                && !original.equals(exchange.getExchangeId())
                && !ErrorHandlerDetection.isInCompletion(exchange);
    }

    /** Whether the exchange is a part of a split, multicast or recipientList, or a copy of such a part. */
    public static boolean isPart(Exchange exchange) {
        return (exchange.getProperty(ExchangePropertyKey.SPLIT_INDEX) != null
                        || exchange.getProperty(ExchangePropertyKey.MULTICAST_INDEX) != null)
                && isAwaited(exchange);
    }
}
