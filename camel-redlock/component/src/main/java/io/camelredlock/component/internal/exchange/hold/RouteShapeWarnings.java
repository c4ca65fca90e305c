// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import io.camelredlock.component.internal.admin.monitor.SafeText;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.apache.camel.Route;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of routes whose shape defeats a lock, as when the lock ends with a Kamelet, and names the way round.
 * Unlike a finding, such a warning comes when an exchange meets the problem. Thread-safe.
 */
public final class RouteShapeWarnings {

    private static final Logger LOG = LoggerFactory.getLogger(RouteShapeWarnings.class);
    private static final Map<Route, Set<String>> WARNED = new WeakHashMap<>();

    private RouteShapeWarnings() {}

    private static synchronized boolean isFirst(Route route, String shape) {
        return WARNED.computeIfAbsent(route, _ -> new HashSet<>()).add(shape);
    }

    public static void lockEndsWithKamelet(Route route) {
        if (isFirst(route, "kamelet")) {
            LOG.warn(
                    "A lock that the Kamelet '{}' acquires ends with the Kamelet, and does not cover the calling route."
                            + " Acquire it in that route or behind direct:, or use RedlockPolicy if only the Kamelet"
                            + " needs it",
                    route.getRouteId());
        }
    }

    static void senderOutlastsMaxHold(@Nullable Route route, List<String> names) {
        if (route != null && isFirst(route, "maxHold")) {
            LOG.warn(
                    "The lock {} of route '{}' has reached maxHold. The work behind the queue has finished, but the exchange"
                            + " that sent it there goes on without the lock. If its later steps need the lock, raise maxHold."
                            + " Otherwise add a release step after the send. This warning appears once for each route",
                    SafeText.line(names),
                    route.getRouteId());
        }
    }
}
