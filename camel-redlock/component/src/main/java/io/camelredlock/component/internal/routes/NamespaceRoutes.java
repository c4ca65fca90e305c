// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import java.util.Collection;
import java.util.stream.Stream;
import org.apache.camel.Endpoint;
import org.apache.camel.Route;
import org.apache.camel.component.master.MasterEndpoint;
import org.apache.camel.spi.RoutePolicy;

/**
 * Finds the namespaces of a route: that of its {@code master:} endpoint, ClusteredRoutePolicy or
 * {@link NamespacePolicy}. Compares class names, because camel-master and camel-cluster may be absent.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
public final class NamespaceRoutes {

    private static final String MASTER_ENDPOINT = "org.apache.camel.component.master.MasterEndpoint";
    private static final String CLUSTERED_POLICY = "org.apache.camel.impl.cluster.ClusteredRoutePolicy";

    /** Replaces a namespace that cannot be read. No real namespace is empty. */
    public static final String UNREADABLE = "";

    private NamespaceRoutes() {}

    /** Whether Camel stops the route's consumer when the leadership ends. */
    public static boolean stopsWithLeadership(Route route) {
        return isMaster(route) || route.getRoutePolicyList().stream().anyMatch(NamespaceRoutes::isClusteredPolicy);
    }

    static boolean isMaster(Route route) {
        return route.getEndpoint().getClass().getName().equals(MASTER_ENDPOINT);
    }

    public static Stream<String> namespacesOf(Route route) {
        Stream<String> ofMaster = isMaster(route) ? Stream.of(Master.namespaceOf(route.getEndpoint())) : Stream.empty();
        return Stream.concat(ofMaster, route.getRoutePolicyList().stream().flatMap(NamespaceRoutes::namespacesOf));
    }

    private static Stream<String> namespacesOf(RoutePolicy policy) {
        if (policy instanceof NamespacePolicy ours) {
            return Stream.ofNullable(ours.getNamespace());
        }
        Object namespace = isClusteredPolicy(policy) ? PrivateFields.read(policy, CLUSTERED_POLICY, "namespace") : null;
        return Stream.ofNullable(namespace).map(read -> read instanceof String name ? name : UNREADABLE);
    }

    /** Whether the listener belongs to a ClusteredRoutePolicy. */
    public static boolean isPolicyListener(Object listener) {
        return listener.getClass().getName().startsWith(CLUSTERED_POLICY + "$");
    }

    private static boolean isClusteredPolicy(RoutePolicy policy) {
        return policy.getClass().getName().equals(CLUSTERED_POLICY);
    }

    /** Whether Camel, or its ClusteredRoutePolicy, starts the route without being asked; true if that is unknown. */
    static boolean startsByItself(Route route) {
        return route.getRoutePolicyList().stream()
                .filter(NamespaceRoutes::isClusteredPolicy)
                .findFirst()
                .map(policy -> isStartedBy(policy, route))
                .orElseGet(() -> !Boolean.FALSE.equals(route.isAutoStartup()));
    }

    /** The policy sets autoStartup to false on all its routes, and remembers those that had it. */
    private static boolean isStartedBy(RoutePolicy policy, Route route) {
        return !(PrivateFields.read(policy, CLUSTERED_POLICY, "autoStartupRoutes") instanceof Collection<?> started)
                || started.contains(route);
    }

    /** A separate class, so that it is loaded only if camel-master is present. */
    private static final class Master {

        private Master() {}

        static String namespaceOf(Endpoint endpoint) {
            return ((MasterEndpoint) endpoint).getNamespace();
        }
    }
}
