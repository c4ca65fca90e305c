// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.engine.CoalescingTask;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.camel.Route;
import org.apache.camel.ServiceStatus;
import org.apache.camel.support.service.ServiceHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of a route with a ClusteredRoutePolicy that runs on a follower, where it can work beside the leader. That
 * policy acts only when the leadership changes, and lets anybody start its route in between. The watch stops nothing,
 * because an operator may be forcing the route through an outage. Thread-safe.
 */
public final class FollowerRouteWatch {

    private static final Logger LOG = LoggerFactory.getLogger(FollowerRouteWatch.class);
    private static final Duration PERIOD = Duration.ofMillis(500);
    private static final String ACTION = "check for routes that run on a follower";

    private final LocalMember member;
    private final Collection<NamespaceElection> elections;
    private final Set<Route> warned = ConcurrentHashMap.newKeySet();

    FollowerRouteWatch(LocalMember member, Collection<NamespaceElection> elections) {
        this.member = member;
        this.elections = elections;
    }

    /**
     * Starts the periodic check. The timer thread only triggers it, because it asks the application's route controller,
     * which may block.
     */
    public void start(CamelEngine engine) {
        CoalescingTask checks = new CoalescingTask(ACTION, this::warn);
        engine.repeat(PERIOD, ACTION, () -> {
            if (elections.stream().flatMap(this::standingBy).findAny().isPresent()) {
                checks.signal(engine::probe);
            }
        });
    }

    List<String> routeIds() {
        return elections.stream()
                .flatMap(this::running)
                .map(Route::getRouteId)
                .distinct()
                .sorted()
                .toList();
    }

    private void warn() {
        warned.removeIf(route -> !isStarted(route));
        for (NamespaceElection election : elections) {
            running(election)
                    .filter(warned::add)
                    .forEach(route -> LOG.warn(
                            "Route '{}' runs on this member, which does not lead '{}', so it can work beside the leader. Its"
                                    + " ClusteredRoutePolicy does not prevent a start by an operator or by other code. Stop the"
                                    + " route on this member. To rule this out, begin the route with master: in place of the policy,"
                                    + " or with a step to redlock:NAME?operation=oncePerTick if it has a cron schedule.",
                            route.getRouteId(),
                            election.namespace()));
        }
    }

    private Stream<Route> standingBy(NamespaceElection election) {
        return member.routes().under(election.namespace()).stream().filter(RouteNamespaces::standsByUnderPolicy);
    }

    /**
     * Returns the routes of the namespace that consume although this member follows. It checks each route before and
     * after the election, because the policy may start or stop the route in between.
     */
    Stream<Route> running(NamespaceElection election) {
        return standingBy(election).filter(route -> consumes(route) && isSettledFollower(election) && consumes(route));
    }

    /**
     * Whether this member follows, and its listeners have returned. The policy of a former leader stops its routes one
     * after the other in its listener, so they may run until then.
     */
    private boolean isSettledFollower(NamespaceElection election) {
        return !member.isLeaving()
                && election.fencingToken().isEmpty()
                && election.listeners().areSettled();
    }

    private static boolean consumes(Route route) {
        return isStarted(route) && ServiceHelper.isStarted(route.getConsumer());
    }

    private static boolean isStarted(Route route) {
        return route.getCamelContext().getRouteController().getRouteStatus(route.getRouteId()) == ServiceStatus.Started;
    }
}
