// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster;

import io.camelredlock.component.internal.engine.CamelEngine;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Resigns from a leadership when none of its routes has worked for too long. Runs on the timer thread. */
public final class IdleWatch {

    private static final Logger LOG = LoggerFactory.getLogger(IdleWatch.class);
    private static final Duration PERIOD = Duration.ofMillis(500);
    private static final long SHORTEST_LIMIT_MILLIS = 2_000;

    /** The time that other members get to take over; longer than camel-master needs to start a consumer. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private final Collection<NamespaceElection> elections;
    private final long maxIdleChecks;
    private final Map<NamespaceElection, Integer> idleChecks = new HashMap<>();

    IdleWatch(Collection<NamespaceElection> elections, Duration limit) {
        this.elections = elections;
        this.maxIdleChecks = limit.dividedBy(PERIOD);
    }

    public static long checkLimit(long millis) {
        if (millis != 0 && millis < SHORTEST_LIMIT_MILLIS) {
            throw new IllegalArgumentException("resignWhenIdle " + millis + " must be 0 or at least "
                    + SHORTEST_LIMIT_MILLIS + " ms, because routes need time to start");
        }
        return millis;
    }

    void start(CamelEngine engine) {
        engine.repeat(PERIOD, "check for idle routes", () -> elections.forEach(this::check));
    }

    private void check(NamespaceElection election) {
        List<String> idle = election.isLeading() ? election.idleRoutesIfAll() : List.of();
        if (idle.isEmpty()) {
            idleChecks.remove(election);
        } else if (idleChecks.merge(election, 1, Integer::sum) > maxIdleChecks) {
            idleChecks.remove(election);
            LOG.warn("Resigning as leader of '{}', because none of its routes works: {}", election.namespace(), idle);
            election.resign(PAUSE);
        }
    }
}
