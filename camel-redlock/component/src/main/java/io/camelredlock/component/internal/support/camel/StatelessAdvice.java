// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import org.apache.camel.Exchange;
import org.apache.camel.spi.CamelInternalProcessorAdvice;
import org.jspecify.annotations.Nullable;

/**
 * Sees each exchange enter and leave a route or a step, and carries nothing from the one event to the other. Camel then
 * keeps no state for it.
 */
public interface StatelessAdvice extends CamelInternalProcessorAdvice<Object> {

    default void enter(Exchange exchange) {}

    default void leave(Exchange exchange) {}

    @Override
    default @Nullable Object before(Exchange exchange) {
        enter(exchange);
        return null;
    }

    @Override
    default void after(Exchange exchange, @Nullable Object state) {
        leave(exchange);
    }

    @Override
    default boolean hasState() {
        return false;
    }
}
