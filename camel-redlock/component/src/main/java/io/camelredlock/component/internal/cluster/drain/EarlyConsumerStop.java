// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import io.camelredlock.component.internal.support.engine.PlatformThreads;
import io.camelredlock.component.internal.support.routes.ConsumerStopOrder;
import org.apache.camel.Consumer;
import org.apache.camel.Route;
import org.apache.camel.ShutdownRoute;
import org.apache.camel.StatefulService;
import org.apache.camel.support.service.ServiceHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a consumer without the steps of its route. With {@code stopConsumerFirst}, that takes the place of a
 * suspension. Thread-safe.
 *
 * <p>{@link RouteInputGate} begins the stop when a drain begins, so the namespace's queues and aggregators still run,
 * and the drain waits for them as behind a suspended consumer. The stop has its own thread, because a consumer may wait
 * for an exchange that never ends. If the drain is called off, a new consumer starts.
 */
public final class EarlyConsumerStop {

    private static final Logger LOG = LoggerFactory.getLogger(EarlyConsumerStop.class);

    private final Route route;
    private volatile @Nullable Consumer last;
    private volatile boolean isUnderWay;

    EarlyConsumerStop(Route route) {
        this.route = route;
    }

    /** Refuses a route for which the application has chosen {@code stopConsumerFirst}, if that can have no effect. */
    public static void checkChoice(Route route) {
        String subject = "route '" + route.getRouteId() + "' has stopConsumerFirst";
        if (!ConsumerStopOrder.canBeFirst(route)) {
            throw new IllegalArgumentException(
                    subject
                            + ", which works only behind a master: of a RedlockClusterService. Begin the route with master:NAMESPACE:, or remove the option");
        }
        if (route.getShutdownRoute() == ShutdownRoute.Defer) {
            throw new IllegalArgumentException(
                    subject + ", but shutdownRoute(Defer) stops its consumer last. Remove one of the two");
        }
    }

    /**
     * Begins to stop the consumer if it runs. It leaves a consumer alone that is still starting, because that may work
     * off a backlog through its steps. So call this again until the consumer has stopped.
     */
    synchronized void begin(Consumer consumer) {
        if (isUnderWay
                || !ServiceHelper.isStarted(consumer)
                || (consumer instanceof StatefulService known && known.isStarting())) {
            return;
        }
        isUnderWay = true;
        last = consumer;
        new PlatformThreads(route.getCamelContext().getExecutorServiceManager(), "RedlockConsumerStop")
                .newThread(() -> stop(consumer))
                .start();
    }

    private void stop(Consumer consumer) {
        try {
            consumer.stop();
        } catch (RuntimeException failed) {
            LOG.warn(
                    "Cannot stop the consumer of route '{}'. Restart this member if it goes on consuming",
                    route.getRouteId(),
                    failed);
        } finally {
            isUnderWay = false;
        }
    }

    public boolean isUnderWay() {
        return isUnderWay;
    }

    /** Whether this class stops the consumer or has stopped it, and it does not run again yet. */
    @SuppressWarnings("ReferenceEquality")
    public boolean hasClosed(@Nullable Object consumer) {
        return consumer != null && consumer == last && (isUnderWay || !ServiceHelper.isStarted(consumer));
    }
}
