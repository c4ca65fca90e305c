// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import io.camelredlock.component.internal.support.camel.ContextPlugins;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.AsyncCallback;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.support.LifecycleStrategySupport;
import org.jspecify.annotations.Nullable;

/**
 * Counts the steps of parts and of aggregated groups as work of a leader's term, for its claim after an outage. Such a
 * step can outlast the exchange that has entered the clustered route: a group completes on a timer, and with
 * {@code stopOnException} the first part that the loss fails ends the whole exchange. Thread-safe.
 */
public final class LeadersCopies extends LifecycleStrategySupport {

    /** Remembers the counter of a route, because a search of its advice would slow each step down. */
    private static final class Clustered {
        private final Route route;
        private volatile @Nullable RunningCompletions counter;

        Clustered(Route route) {
            this.route = route;
        }

        @Nullable
        RunningCompletions counter() {
            if (counter == null) {
                counter = RunningCompletions.of(route);
            }
            return counter;
        }
    }

    private final Map<String, Clustered> clustered = new ConcurrentHashMap<>();

    private LeadersCopies() {}

    /** Returns the one instance of the context, which knows the routes that start after the first call. */
    public static LeadersCopies of(CamelContext context) {
        return ContextPlugins.once(context, LeadersCopies.class, LeadersCopies::new);
    }

    /**
     * Counts a step of the copy until the returned callback has run.
     *
     * @param routeOfStep counts if the copy stems from no clustered route, as a group from a database does not
     */
    public AsyncCallback beginStep(Exchange copy, @Nullable String routeOfStep, AsyncCallback callback) {
        Clustered source = find(copy.getFromRouteId());
        Clustered route = source != null ? source : find(routeOfStep);
        RunningCompletions counter = route == null ? null : route.counter();
        return counter == null ? callback : counter.beginStep(callback);
    }

    private @Nullable Clustered find(@Nullable String id) {
        return id == null ? null : clustered.get(id);
    }

    @Override
    public void onRoutesAdd(Collection<Route> routes) {
        for (Route route : routes) {
            boolean isClustered = RouteNamespaces.namespacesOf(route).findAny().isPresent();
            clustered.compute(route.getRouteId(), (_, _) -> isClustered ? new Clustered(route) : null);
        }
    }

    @Override
    public void onRoutesRemove(Collection<Route> routes) {
        routes.forEach(route -> clustered.remove(route.getRouteId()));
    }
}
