// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.camel.CamelContext;
import org.apache.camel.Route;
import org.apache.camel.support.LifecycleStrategySupport;
import org.apache.camel.support.service.ServiceHelper;
import org.jspecify.annotations.Nullable;

/**
 * An index of a context's routes by namespace, in which a drain or a leader's watch finds the routes that it must look
 * at. A search of all routes for each namespace would make a start, a stop and a move grow with the square of the
 * partitions. Thread-safe.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
public final class RoutesByNamespace extends LifecycleStrategySupport {

    private final Map<Route, List<String>> namespaces = new LinkedHashMap<>();
    private final Map<String, Set<Route>> routes = new HashMap<>();

    /**
     * Caches the results of {@link #under} until the routes change, because the watches of a leader ask several times a
     * second.
     */
    private Map<String, List<Route>> answers = new HashMap<>();

    /**
     * The watches that all drains of a stopping context share: on the routes without a namespace, and on all routes.
     * Both are created on demand, and discarded when the routes change.
     */
    private @Nullable SharedWorkProbe unclustered;

    private @Nullable SharedWorkProbe everything;

    /** Lists the routes that the context has already, and follows its changes from now on. */
    public void addTo(CamelContext context) {
        context.addLifecycleStrategy(this);
        synchronized (this) {
            onRoutesRemove(List.copyOf(namespaces.keySet()));
            onRoutesAdd(context.getRoutes());
        }
    }

    /** Camel calls this before each start of a route. */
    @Override
    public synchronized void onRoutesAdd(Collection<Route> added) {
        onRoutesRemove(added);
        for (Route route : added) {
            List<String> ofRoute =
                    RouteNamespaces.namespacesOf(route).distinct().toList();
            namespaces.put(route, ofRoute);
            ofRoute.forEach(namespace -> routes.computeIfAbsent(namespace, _ -> new LinkedHashSet<>())
                    .add(route));
        }
    }

    @Override
    public synchronized void onRoutesRemove(Collection<Route> removed) {
        answers = new HashMap<>();
        unclustered = null;
        everything = null;
        for (Route route : removed) {
            for (String namespace : Objects.requireNonNullElse(namespaces.remove(route), List.<String>of())) {
                routes.computeIfPresent(namespace, (_, left) -> left.remove(route) && left.isEmpty() ? null : left);
            }
        }
    }

    public synchronized int size() {
        return namespaces.size();
    }

    /** Returns the routes of the namespace. */
    public synchronized List<Route> under(String namespace) {
        return answers.computeIfAbsent(namespace, _ -> List.copyOf(routes.getOrDefault(namespace, Set.of())));
    }

    /** Returns the {@code master:} routes of the namespace. */
    public List<Route> mastersOf(String namespace) {
        return under(namespace).stream().filter(RouteNamespaces::isMaster).toList();
    }

    /** Whether an exchange runs in a route of the namespace at this moment. */
    public boolean isBusy(String namespace) {
        return under(namespace).stream().anyMatch(RouteWorkProbe::isBusy);
    }

    /** Whether work of the term with this fencing token still runs in a route of the namespace, or may still begin. */
    public boolean isBusyInTerm(String namespace, long token) {
        return under(namespace).stream()
                .anyMatch(route -> awaitsItsPolicy(route)
                        || RunningCompletions.isBusyInTerm(route, token).orElseGet(() -> RouteWorkProbe.isBusy(route)));
    }

    /**
     * Whether a ClusteredRoutePolicy has yet to stop the consumer. Camel stops one route at a time, so that takes as
     * long as the work of any other route that is stopping.
     */
    private static boolean awaitsItsPolicy(Route route) {
        return RouteNamespaces.stopsByPolicy(route) && ServiceHelper.isStarted(route.getConsumer());
    }

    /** Watches the exchanges of the routes that belong to no namespace. */
    synchronized SharedWorkProbe watchUnclustered() {
        if (unclustered == null) {
            unclustered = new SharedWorkProbe(namespaces.entrySet().stream()
                    .filter(entry -> entry.getValue().isEmpty())
                    .map(entry -> RouteWorkProbe.work(entry.getKey()))
                    .toList());
        }
        return unclustered;
    }

    /** Watches all routes until they have stopped. */
    synchronized SharedWorkProbe watchEverything() {
        if (everything == null) {
            everything = new SharedWorkProbe(
                    namespaces.keySet().stream().map(RouteWorkProbe::stopping).toList());
        }
        return everything;
    }
}
