// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import java.util.Objects;
import org.apache.camel.Exchange;
import org.apache.camel.SafeCopyProperty;
import org.jspecify.annotations.Nullable;

/**
 * A value that travels with an exchange and its copies, and that a route cannot remove. Thread-safe.
 *
 * <p>The value is an exchange property, because Camel copies those in every case. A second reference stands among the
 * safe-copy properties, which {@code removeProperties} leaves alone. Copies share the value, so it must be immutable or
 * thread-safe. The name must be unique, and begin with {@code CamelRedlock}.
 */
public record ProtectedExchangeProperty<T>(String name) {

    private static final Value REMOVED = new Value(null);

    private record Value(@Nullable Object content) implements SafeCopyProperty {

        @Override
        public SafeCopyProperty safeCopy() {
            return this;
        }
    }

    @SuppressWarnings("unchecked") // Only set() makes a Value under this name.
    public @Nullable T get(Exchange exchange) {
        Value value = exchange.getProperty(name) instanceof Value shown ? shown : secondReference(exchange);
        return value == null ? null : (T) value.content();
    }

    /**
     * Reads the value from the safe-copy properties. Returns null once the context has stopped, because Camel would
     * pass a missing value to the type converter, which is gone by then.
     */
    private @Nullable Value secondReference(Exchange exchange) {
        return exchange.getContext().getTypeConverter() == null
                ? null
                : exchange.getExchangeExtension().getSafeCopyProperty(name, Value.class);
    }

    public T getOrDefault(Exchange exchange, T absent) {
        return Objects.requireNonNullElse(get(exchange), absent);
    }

    /** Null removes the value. */
    public void set(Exchange exchange, @Nullable T content) {
        Value value = content == null ? REMOVED : new Value(content);
        exchange.setProperty(name, content == null ? null : value);
        exchange.getExchangeExtension().setSafeCopyProperty(name, value);
    }

    /** Sets only the second reference, which the application does not see, and which a few kinds of copy lose. */
    public void setHidden(Exchange exchange, T content) {
        exchange.getExchangeExtension().setSafeCopyProperty(name, new Value(content));
    }
}
