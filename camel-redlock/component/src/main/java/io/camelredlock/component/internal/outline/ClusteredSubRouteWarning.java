// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outline;

import io.camelredlock.component.internal.camel.EndpointInspector;
import io.camelredlock.component.internal.camel.RouteNamespaces;
import java.util.List;
import org.apache.camel.Route;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once of a {@code direct:} route under a ClusteredRoutePolicy, which may stop it while its caller still works. */
final class ClusteredSubRouteWarning {

    private static final Logger LOG = LoggerFactory.getLogger(ClusteredSubRouteWarning.class);
    private static final String WARNED = "CamelRedlockWarnedOfCaller";

    private ClusteredSubRouteWarning() {}

    /** Whether the route gets the warning as soon as a caller is found. */
    static boolean isCandidate(Route route) {
        return RouteNamespaces.stopsWithLeadership(route)
                && !RouteNamespaces.isMaster(route)
                && EndpointInspector.isOf(route.getEndpoint(), "direct")
                && !route.getProperties().containsKey(WARNED);
    }

    /** Checks the routes that this one calls, also through others. */
    static void checkCallsOf(Route caller) {
        if (!RouteNamespaces.stopsWithLeadership(caller)) {
            return;
        }
        RouteOutlines outlines = RouteOutlines.of(caller.getCamelContext());
        outlines.find(caller).stream()
                .flatMap(outline -> outline.root().reach(any -> true).stream())
                .flatMap(step -> outlines.routeOf(step).stream())
                .filter(called -> !called.equals(caller) && isCandidate(called) && shareNamespace(called, caller))
                .forEach(called -> warn(called, caller));
    }

    private static boolean shareNamespace(Route one, Route other) {
        List<String> namespaces = RouteNamespaces.namespacesOf(one).toList();
        return RouteNamespaces.namespacesOf(other).anyMatch(namespaces::contains);
    }

    private static void warn(Route called, Route caller) {
        called.getProperties().put(WARNED, true);
        LOG.warn(
                "Route '{}' begins with direct: and has a ClusteredRoutePolicy, so a pause or a change of leader may stop it"
                        + " before its caller '{}'. The caller's item then fails half done, and may be done again. Give the"
                        + " policy only to the caller. With ClusteredRouteController, leave the direct: routes out with addFilter.",
                called.getRouteId(),
                caller.getRouteId());
    }
}
