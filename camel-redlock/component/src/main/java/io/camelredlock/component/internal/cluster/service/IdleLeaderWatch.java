// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.service;

import io.camelredlock.component.internal.cluster.drain.DeafConsumerRestart;
import io.camelredlock.component.internal.cluster.drain.RoutesByNamespace;
import io.camelredlock.component.internal.cluster.leader.IdleRoutes;
import io.camelredlock.component.internal.cluster.leader.NamespaceElection;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.engine.CoalescingTask;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.camel.Route;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks after leaders whose routes do not work. It restarts the consumers that have
 * stopped receiving ({@link DeafConsumerRestart}), and resigns when no route has worked for too long. The timer thread
 * only triggers the checks, because they ask the application's consumers.
 */
public final class IdleLeaderWatch {

    private static final Logger LOG = LoggerFactory.getLogger(IdleLeaderWatch.class);
    static final Duration PERIOD = Duration.ofMillis(500);
    private static final long SHORTEST_LIMIT_MILLIS = 2_000;

    /** The time that other members get to take over; longer than a new leader needs to start a consumer. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private final RoutesByNamespace routes;
    private final CamelEngine engine;
    private final Duration limit;

    /** Only the timer thread uses this map. */
    private final Map<NamespaceElection, WatchedTerm> terms = new HashMap<>();

    /** The limit is how long a leader may run none of its routes before it resigns. With zero, it never resigns. */
    IdleLeaderWatch(RoutesByNamespace routes, CamelEngine engine, Duration limit) {
        this.routes = routes;
        this.engine = engine;
        this.limit = limit;
    }

    public static long checkLimit(long millis) {
        if (millis != 0 && millis < SHORTEST_LIMIT_MILLIS) {
            throw new IllegalArgumentException("resignWhenIdle " + millis + " must be 0 or at least "
                    + SHORTEST_LIMIT_MILLIS + " ms, because routes need time to start");
        }
        return millis;
    }

    void trigger(NamespaceElection election) {
        if (election.takesWork()) {
            terms.compute(election, (_, term) -> term != null && term.holdsLease() ? term : new WatchedTerm(election))
                    .checks
                    .signal(engine::probe);
        } else {
            terms.remove(election);
        }
    }

    /** One term of one namespace. Its checks run one at a time, and a slow one delays no other namespace. */
    private final class WatchedTerm {

        private final NamespaceElection election;
        private final OptionalLong token;
        private final CoalescingTask checks = new CoalescingTask("check for idle routes", this::check);
        private long workedNanos = engine.redlock().ticker().nanos();

        WatchedTerm(NamespaceElection election) {
            this.election = election;
            this.token = election.fencingToken();
        }

        private void check() {
            long now = engine.redlock().ticker().nanos();
            List<String> idle = limit.isZero() ? List.of() : IdleRoutes.ifAll(routes, election.namespace());
            if (idle.isEmpty()) {
                workedNanos = now;
            } else if (Duration.ofNanos(now - workedNanos).compareTo(limit) > 0 && takesWork()) {
                LOG.warn(
                        "Resigning as leader of '{}', because none of its routes works: {}",
                        election.namespace(),
                        idle);
                election.resign(PAUSE);
            }
            for (Route route : routes.under(election.namespace())) {
                DeafConsumerRestart.of(route).ifPresent(restart -> restart.advance(this::takesWork, now));
            }
        }

        boolean takesWork() {
            return election.takesWork() && holdsLease();
        }

        boolean holdsLease() {
            return token.isPresent() && token.equals(election.fencingToken());
        }
    }
}
