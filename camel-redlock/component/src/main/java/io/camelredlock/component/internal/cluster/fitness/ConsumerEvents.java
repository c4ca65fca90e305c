// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.fitness;

import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.camel.StatelessAdvice;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.Route;
import org.apache.camel.spi.InternalProcessor;

/**
 * Records that the consumer of a clustered route has delivered an exchange, which Camel does not keep. {@link
 * ConsumerWatch} needs that to tell a failing consumer from one that works. Thread-safe.
 */
public final class ConsumerEvents implements StatelessAdvice {

    private final AtomicBoolean delivered = new AtomicBoolean();

    private ConsumerEvents() {}

    /** Call this before each start of the route's consumer. */
    public static void attachTo(Route route) {
        if (RouteNamespaces.stopsWithLeadership(route)
                && route.getProcessor() instanceof InternalProcessor entry
                && entry.getAdvice(ConsumerEvents.class) == null) {
            entry.addAdvice(new ConsumerEvents());
        }
    }

    /** Returns the events of the route. They stay empty for a route that started before the cluster service. */
    public static ConsumerEvents of(Route route) {
        ConsumerEvents attached =
                route.getProcessor() instanceof InternalProcessor entry ? entry.getAdvice(ConsumerEvents.class) : null;
        return attached == null ? new ConsumerEvents() : attached;
    }

    /** Returns whether the consumer has delivered an exchange since the last call. */
    boolean takeDelivery() {
        return delivered.getAndSet(false);
    }

    /**
     * Notes a delivery. A failed poll is none, although {@code bridgeErrorHandler} sends it into the route as an
     * exchange that has failed already.
     */
    @Override
    public void enter(Exchange exchange) {
        if (!delivered.get() && exchange.getProperty(ExchangePropertyKey.ERRORHANDLER_BRIDGE) == null) {
            delivered.set(true);
        }
    }
}
