// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.steps;

import io.camelredlock.component.internal.work.ExchangeLocks;
import java.util.List;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;

/**
 * Keeps what {@link LossCheck} needs across a step that removes or replaces the properties of an exchange with locks.
 * Without Camel's own properties, it would take a dead letter route for ordinary work, and fail it.
 */
final class SavedProperties {

    private static final List<ExchangePropertyKey> KEYS = List.of(
            ExchangePropertyKey.TO_ENDPOINT,
            ExchangePropertyKey.FAILURE_ENDPOINT,
            ExchangePropertyKey.ON_COMPLETION,
            ExchangePropertyKey.TRY_ROUTE_BLOCK,
            ExchangePropertyKey.CORRELATION_ID);

    private final Object[] values = new Object[KEYS.size()];
    private final List<ExchangeLocks> locks;

    SavedProperties(Exchange exchange, List<ExchangeLocks> locks) {
        this.locks = locks;
        for (int i = 0; i < values.length; i++) {
            values[i] = exchange.getProperty(KEYS.get(i));
        }
    }

    void restore(Exchange exchange) {
        if (ExchangeLocks.wereCleared(exchange)) {
            for (int i = 0; i < values.length; i++) {
                if (values[i] != null && exchange.getProperty(KEYS.get(i)) == null) {
                    exchange.setProperty(KEYS.get(i), values[i]);
                }
            }
        }
        ExchangeLocks.restore(exchange, locks);
    }
}
