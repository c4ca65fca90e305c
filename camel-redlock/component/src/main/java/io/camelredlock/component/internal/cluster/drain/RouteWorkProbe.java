// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import io.camelredlock.component.internal.cluster.drain.RouteWorkSnapshot.Activity;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.camel.CamelContext;
import org.apache.camel.Route;
import org.apache.camel.ServiceStatus;
import org.apache.camel.StatefulService;
import org.apache.camel.spi.InflightRepository;
import org.apache.camel.spi.RouteController;
import org.apache.camel.spi.ShutdownAware;
import org.jspecify.annotations.Nullable;

/**
 * Reads whether a route still has work, so that a drain keeps the lease until that work has ended. It reads the
 * counters that Camel's shutdown uses. Thread-safe.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
public final class RouteWorkProbe {

    /** When the consumer of a route counts as closed. */
    private enum Input {
        /** The consumer does not matter, because other routes feed the route or it has no namespace. */
        ANY,
        /** When it has stopped, or is a {@code master:} consumer whose delegate is suspended. The drain stops that. */
        STOPPED,
        /** When it has stopped or is a {@code master:} consumer, which stays started and stops only its delegate. */
        FOLLOWING
    }

    private final Route route;
    private final CamelContext context;
    private final InflightRepository inflight;
    private final String id;
    private final boolean isMaster;
    private final @Nullable RouteInputGate gate;
    private final Input input;
    private volatile @Nullable StatefulService consumer;
    private volatile boolean wasBusy;

    private RouteWorkProbe(Route route, Input input) {
        this.route = route;
        this.context = route.getCamelContext();
        this.inflight = context.getInflightRepository();
        this.id = route.getRouteId();
        this.isMaster = RouteNamespaces.isMaster(route);
        this.gate =
                MasterRouteShutdown.of(route).map(MasterRouteShutdown::input).orElse(null);
        this.input = input;
        // Keep the consumer now. Camel may remove the route before the first reading, and it would then appear to have
        // no work.
        this.consumer = route.getConsumer() instanceof StatefulService present ? present : null;
        this.wasBusy = inflight.size(id) > 0;
    }

    /** Watches a route that counts as quiet when no exchange is running. */
    static RouteWorkProbe work(Route route) {
        return new RouteWorkProbe(route, Input.ANY);
    }

    /** Watches a route that counts as quiet when no exchange is running and its consumer has stopped. */
    static RouteWorkProbe stopping(Route route) {
        return new RouteWorkProbe(route, Input.STOPPED);
    }

    /**
     * Watches a route that counts as quiet when no exchange is running, and a consumer that follows the leadership
     * admits no more.
     */
    static RouteWorkProbe losing(Route route) {
        return new RouteWorkProbe(route, RouteNamespaces.stopsWithLeadership(route) ? Input.FOLLOWING : Input.ANY);
    }

    /**
     * Returns a source of readings for some routes of a namespace, while an exchange hangs in another route. Each
     * reading takes new probes, because a probe that has seen work in a stopped route takes every exchange of the
     * context for that work. Only a route that Camel has removed keeps its probe. A reading may block.
     */
    public static Supplier<RouteWorkSnapshot> watch(List<Route> routes) {
        Map<Route, RouteWorkProbe> probes = new ConcurrentHashMap<>();
        routes.forEach(route -> probes.put(route, losing(route)));
        return () -> {
            probes.replaceAll((route, last) ->
                    route.equals(route.getCamelContext().getRoute(route.getRouteId())) ? losing(route) : last);
            return readAll(List.copyOf(probes.values()));
        };
    }

    static RouteWorkSnapshot readAll(List<RouteWorkProbe> routes) {
        return routes.stream().map(RouteWorkProbe::read).reduce(RouteWorkSnapshot.QUIET, RouteWorkSnapshot::and);
    }

    /** Whether an exchange of the route runs a step or a completion. */
    static boolean isBusy(Route route) {
        return route.getCamelContext().getInflightRepository().size(route.getRouteId()) > 0
                || RunningCompletions.count(route) > 0;
    }

    boolean isCostlyToRead() {
        return gate != null && gate.hasAggregator();
    }

    RouteWorkSnapshot read() {
        if (route.getConsumer() instanceof StatefulService present) {
            consumer = present; // a listener that is still under way may start the route with a new consumer
        }

        int running = inflight.size(id);
        if (running == 0 && RunningCompletions.count(route) > 0) {
            wasBusy = wasBusy && context.getRoute(id) == null; // otherwise Camel's counter can be trusted
            return reading(Activity.BUSY, "the completions"); // also of a stopped route: they have their own timeout
        }
        if (running > 0 || pending() > 0) {
            wasBusy = true;
            String what = running == 0
                    ? "the pending messages"
                    : running + (running == 1 ? " running exchange" : " running exchanges");
            return reading(isStopped() ? Activity.FORCED : Activity.BUSY, what);
        }
        if (wasBusy && isStopped() && inflight.size() > 0) {
            // Removing a route drops its counter, but its work still runs.
            return reading(Activity.FORCED, "the running exchanges");
        }
        wasBusy = false;
        return isInputOpen() ? new RouteWorkSnapshot(Activity.BUSY, List.of()) : RouteWorkSnapshot.QUIET;
    }

    private RouteWorkSnapshot reading(Activity activity, String what) {
        return new RouteWorkSnapshot(activity, List.of(what + " of route " + id));
    }

    private int pending() {
        if (gate != null) {
            return gate.unfinished();
        }
        return consumer instanceof ShutdownAware aware ? aware.getPendingExchangesSize() : 0;
    }

    private boolean isInputOpen() {
        if (input == Input.ANY || consumer == null || consumer.isStopped()) {
            return false;
        }
        if (input == Input.STOPPED) {
            return gate == null || !gate.isClosed();
        }
        return !isMaster || !(consumer.isStarted() || consumer.isSuspended());
    }

    private boolean isStopped() {
        RouteController controller = context.getRouteController();
        ServiceStatus status = controller == null ? null : controller.getRouteStatus(id);
        return status == null || status.isStopped();
    }
}
