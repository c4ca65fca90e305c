// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.camel.RouteStopState;
import io.camelredlock.component.internal.support.routes.ConsumerStopOrder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.apache.camel.Consumer;
import org.apache.camel.Route;
import org.apache.camel.Service;
import org.apache.camel.Suspendable;
import org.apache.camel.util.URISupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts a consumer that is <i>deaf</i>: it looks started, but receives nothing. Some cloud subscribers stop
 * receiving when a drain asks whether they defer their stop. If the drain is then called off, only a new start undoes
 * that. Nothing shows this state, so a route has this service only if its kind of consumer is known for it, or if it
 * sets {@code stopConsumerFirst}. The restart waits for the running exchanges, which need the connection to
 * acknowledge.
 *
 * <p>Behind {@code master:}, this class only stops the consumer, and {@code LeaderConsumer} replaces it. Under a
 * policy, the steps stop and start with the consumer. Thread-safe.
 */
public final class DeafConsumerRestart implements Service {

    static final List<String> KINDS = List.of("google.pubsub", "azure.eventhubs", "azure.servicebus");

    private static final Logger LOG = LoggerFactory.getLogger(DeafConsumerRestart.class);
    private static final Duration RETRY = Duration.ofSeconds(5);

    /** A consumer that has deferred its stop, whether the route still has it, and whether its exchanges have ended. */
    record Request(Consumer consumer, EarlyConsumerStop stop, BooleanSupplier isPresent, BooleanSupplier isIdle) {}

    private final Route route;
    private final AtomicReference<@Nullable Request> pending = new AtomicReference<>();
    private @Nullable Long failedNanos;

    private DeafConsumerRestart(Route route) {
        this.route = route;
    }

    /** Call this before each start of the route's consumer. */
    public static void attachTo(Route route) {
        if (RouteNamespaces.stopsWithLeadership(route)
                && (ConsumerStopOrder.isFirstByChoice(route)
                        || EndpointInspector.kindsOf(route.getEndpoint()).stream()
                                .anyMatch(KINDS::contains))
                && of(route).isEmpty()) {
            route.getServices().add(new DeafConsumerRestart(route));
        }
    }

    public static Optional<DeafConsumerRestart> of(Route route) {
        return Optional.ofNullable(RouteStopState.serviceOf(route, DeafConsumerRestart.class));
    }

    /**
     * Asks for a restart. It ignores a suspendable consumer, such as that of {@code seda:}, which goes on consuming
     * when it defers its stop.
     */
    void request(Request request) {
        if (!(request.consumer() instanceof Suspendable)) {
            pending.set(request);
        }
    }

    /** Takes the next step of a requested restart, which may block. Call it regularly while the member leads. */
    public synchronized void advance(BooleanSupplier takesWork, long nowNanos) {
        Request request = pending.get();
        if (request == null
                || request.stop().isUnderWay()
                || !takesWork.getAsBoolean()
                || RouteStopState.isDue(route)) {
            return;
        }
        Consumer consumer = request.consumer();
        boolean isMaster = RouteNamespaces.isMaster(route);
        boolean isDone;
        if (!request.isPresent().getAsBoolean()) {
            isDone = true; // a later term has its own consumer
        } else if (request.stop().hasClosed(consumer)) {
            isDone = isMaster || startUnderPolicy(consumer, nowNanos);
        } else if (request.isIdle().getAsBoolean()) {
            request.stop().begin(consumer);
            isDone = isMaster;
        } else {
            isDone = false;
        }
        if (isDone) {
            pending.compareAndSet(request, null);
        }
    }

    private boolean startUnderPolicy(Consumer consumer, long nowNanos) {
        if (failedNanos != null && nowNanos - failedNanos < RETRY.toNanos()) {
            return false;
        }
        try {
            consumer.start();
        } catch (RuntimeException failed) {
            failedNanos = nowNanos;
            LOG.warn(
                    "The consumer of route '{}' failed to start again after a move was called off, so the route does no work."
                            + " This member tries again in {} ms. The cause is {}",
                    route.getRouteId(),
                    RETRY.toMillis(),
                    URISupport.sanitizeUri(failed.toString()));
            return false;
        }
        if (RouteStopState.isDue(route)) {
            consumer.stop(); // the policy may have found it stopped a moment ago
        }
        return true;
    }

    @Override
    public void start() {}

    @Override
    public void stop() {
        pending.set(null);
    }
}
