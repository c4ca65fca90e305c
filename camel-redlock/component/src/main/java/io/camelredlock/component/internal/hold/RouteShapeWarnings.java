// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.hold;

import io.camelredlock.component.internal.monitor.SafeText;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.support.ExchangeHelper;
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
        return WARNED.computeIfAbsent(route, first -> new HashSet<>()).add(shape);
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

    public static void handedOverLocksJamQueue(Route route, List<String> names) {
        if (isFirst(route, "jam")) {
            LOG.warn(
                    "adoptOrAcquire in route '{}' keeps waiting for locks that it could not adopt, now for {}. If later"
                            + " messages in its queue carry those locks, they expire there, and the queue does not recover."
                            + " Hand over only a name that has one message under way. For names that recur, such as accounts,"
                            + " release before the send and acquire behind it. This warning appears once for each route",
                    route.getRouteId(),
                    SafeText.line(names));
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

    static void readOnlyTransactionKeepsLock(@Nullable Route route, List<String> names) {
        if (route != null && isFirst(route, "read-only")) {
            LOG.warn(
                    "A read-only transaction keeps the lock {} of route '{}' until it ends, because it could still write."
                            + " If the lock protects nothing in that transaction, set holdUntilCommit=false on the step or"
                            + " policy. This warning appears once for each route",
                    SafeText.line(names),
                    route.getRouteId());
        }
    }

    static void transactionKeepsManyLocks(@Nullable Route route, int count) {
        if (route != null && isFirst(route, "many")) {
            LOG.warn(
                    "A transaction that calls route '{}' keeps {} locks or more until it ends, and this member must extend"
                            + " them all. Commit in smaller batches, or set holdUntilCommit=false on the step or policy."
                            + " This warning appears once for each route",
                    route.getRouteId(),
                    count);
        }
    }

    public static void keysPileUp(@Nullable Route route, int rounds) {
        if (route != null && isFirst(route, "rounds")) {
            LOG.warn(
                    "Route '{}' feeds itself through a queue, and its exchange now carries the keys or ticks of {} rounds."
                            + " They stay open until the last round, and each round gets slower. Take them inside a"
                            + " split, and send to the queue afterwards. This warning appears once for each route",
                    route.getRouteId(),
                    rounds);
        }
    }

    public static void partsHoldAllPermits(Exchange part) {
        Route route = ExchangeHelper.getRoute(part);
        if (route != null && isFirst(route, "permits")) {
            LOG.warn(
                    "Parallel parts with shareUnitOfWork hold all permits in route '{}', and keep them until the last"
                            + " part has ended, so further parts time out. Add a release step after the work, use"
                            + " RedlockPolicy with permits, or remove shareUnitOfWork",
                    route.getRouteId());
        }
    }
}
