// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.camel.Route;
import org.apache.camel.cluster.CamelClusterView;

/**
 * Selects the routes that must drain before a member releases a leadership.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
public final class Drains {

    private Drains() {}

    /** Waits for the routes of the view's namespace and for its listeners. */
    public static Drain atLoss(CamelClusterView view, BooleanSupplier listenersDone, Runnable whenForced) {
        List<WatchedRoute> routes = view.getCamelContext().getRoutes().stream()
                .filter(route -> NamespaceRoutes.isUnder(route, view.getNamespace()))
                .map(WatchedRoute::losing)
                .toList();
        return new Drain(routes, listenersDone, whenForced);
    }

    /**
     * Waits, while the context stops, for the routes of the namespace and for unclustered routes, which they may feed.
     * If the namespace has no routes, its work may run anywhere, so all routes must stop.
     */
    public static Drain atStop(CamelClusterView view, Runnable whenForced) {
        List<Route> routes = view.getCamelContext().getRoutes();
        boolean hasRoutes = routes.stream().anyMatch(route -> NamespaceRoutes.isUnder(route, view.getNamespace()));
        List<WatchedRoute> watched = routes.stream()
                .filter(route -> !hasRoutes
                        || !NamespaceRoutes.isClustered(route)
                        || NamespaceRoutes.isUnder(route, view.getNamespace()))
                .map(route -> hasRoutes && !NamespaceRoutes.isClustered(route)
                        ? WatchedRoute.work(route)
                        : WatchedRoute.stopping(route))
                .toList();
        return new Drain(watched, () -> true, whenForced);
    }
}
