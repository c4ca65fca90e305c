// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.entries;

import static io.camelredlock.component.entries.Leaving.Kin.CHILD;
import static io.camelredlock.component.entries.Leaving.Kin.DISTANT;
import static io.camelredlock.component.entries.Leaving.Kin.OWN_UNIT;
import static io.camelredlock.component.entries.Leaving.Kin.STRANGER;
import static io.camelredlock.component.entries.Leaving.Wait.NEVER;
import static io.camelredlock.component.entries.Leaving.Wait.ON_OTHER_THREAD;
import static io.camelredlock.component.entries.Leaving.Wait.ON_SAME_THREAD;
import static io.camelredlock.component.entries.Leaving.Wait.UNTIL_TIMEOUT;

import io.camelredlock.component.fixture.CamelRelease;
import java.util.List;
import java.util.stream.Stream;

/** Every way in which work leaves the holder's thread or exchange. {@link LeavingRoutes} has the route of each. */
enum Leaving {
    DIRECT(OWN_UNIT, ON_SAME_THREAD, 1),
    ROUTING_SLIP(OWN_UNIT, ON_SAME_THREAD, 2),
    DYNAMIC_ROUTER(OWN_UNIT, ON_SAME_THREAD, 1),
    LOOP_WITH_COPIES(OWN_UNIT, ON_SAME_THREAD, 2),
    FAILOVER(OWN_UNIT, ON_SAME_THREAD, 1),
    TOPIC(OWN_UNIT, ON_SAME_THREAD, 2),
    DO_CATCH(OWN_UNIT, ON_SAME_THREAD, 1),
    ON_EXCEPTION(OWN_UNIT, ON_SAME_THREAD, 1),
    SHARED_SPLIT(OWN_UNIT, ON_SAME_THREAD, 2),
    SHARED_MULTICAST(OWN_UNIT, ON_SAME_THREAD, 2),
    SHARED_RECIPIENTS(OWN_UNIT, ON_SAME_THREAD, 2),
    SHARED_ENRICH(OWN_UNIT, ON_SAME_THREAD, 1),
    TEMPLATE_SENDS_EXCHANGE(OWN_UNIT, ON_SAME_THREAD, 1),
    TEMPLATE_SENDS_COPIES(OWN_UNIT, ON_SAME_THREAD, 2),

    THREADS(OWN_UNIT, ON_OTHER_THREAD, 1),
    ASYNC_DELAY(OWN_UNIT, ON_OTHER_THREAD, 1),
    SHARED_PARALLEL_SPLIT(OWN_UNIT, ON_OTHER_THREAD, 2),
    SHARED_PARALLEL_MULTICAST(OWN_UNIT, ON_OTHER_THREAD, 2),
    SHARED_PARALLEL_RECIPIENTS(OWN_UNIT, ON_OTHER_THREAD, 2),
    TEMPLATE_AWAITS_EXCHANGE(OWN_UNIT, ON_OTHER_THREAD, 1),
    TEMPLATE_AWAITS_COPIES(OWN_UNIT, ON_OTHER_THREAD, 2),

    SPLIT(CHILD, ON_SAME_THREAD, 2),
    MULTICAST(CHILD, ON_SAME_THREAD, 2),
    RECIPIENTS(CHILD, ON_SAME_THREAD, 2),
    ENRICH(CHILD, ON_SAME_THREAD, 1),
    BREAKER(CHILD, ON_SAME_THREAD, 1),
    KAMELET(CHILD, ON_SAME_THREAD, 1),

    PARALLEL_SPLIT(CHILD, ON_OTHER_THREAD, 2),
    PARALLEL_MULTICAST(CHILD, ON_OTHER_THREAD, 2),
    PARALLEL_RECIPIENTS(CHILD, ON_OTHER_THREAD, 2),
    BREAKER_WITH_TIMER(CHILD, ON_OTHER_THREAD, 1),
    SEDA_REQUEST(CHILD, ON_OTHER_THREAD, 1),
    SEDA_ALWAYS_WAITS(CHILD, ON_OTHER_THREAD, 1),

    PART_OF_PART(DISTANT, ON_SAME_THREAD, 1),
    AGGREGATE_IN_CALLER(DISTANT, ON_SAME_THREAD, 1),
    TEMPLATE_REQUESTS_BODY(STRANGER, ON_SAME_THREAD, 1),
    TEMPLATE_AWAITS_BODY(STRANGER, ON_OTHER_THREAD, 1),

    SEDA(CHILD, NEVER, 1),
    SEDA_TWICE(CHILD, NEVER, 2),
    SEDA_TO_SEDA(DISTANT, NEVER, 1),
    SEDA_FROM_PARTS(DISTANT, NEVER, 2),
    SEDA_FROM_SHARED_PARTS(DISTANT, NEVER, 2),
    SEDA_FROM_ON_EXCEPTION(CHILD, NEVER, 1),
    WIRE_TAP(DISTANT, NEVER, 1),
    AGGREGATE_BY_SIZE(DISTANT, NEVER, 1),
    AGGREGATE_BY_TIME(DISTANT, NEVER, 1),
    RESEQUENCE(CHILD, NEVER, 1),
    PARALLEL_ON_COMPLETION(DISTANT, NEVER, 1),
    TEMPLATE_QUEUES_EXCHANGE(CHILD, NEVER, 1),
    TEMPLATE_FIRES_COPY(OWN_UNIT, NEVER, 1),
    TEMPLATE_FIRES_BODY(STRANGER, NEVER, 1),

    LATE_SEDA_REQUEST(CHILD, UNTIL_TIMEOUT, 1),
    LATE_ENRICH(DISTANT, UNTIL_TIMEOUT, 1),
    LATE_SPLIT(CHILD, UNTIL_TIMEOUT, 2),
    LATE_MULTICAST(CHILD, UNTIL_TIMEOUT, 2),
    LATE_RECIPIENTS(CHILD, UNTIL_TIMEOUT, 2),
    LATE_SHARED_SPLIT(OWN_UNIT, UNTIL_TIMEOUT, 2),
    LATE_SHARED_MULTICAST(OWN_UNIT, UNTIL_TIMEOUT, 2),
    LATE_SHARED_RECIPIENTS(OWN_UNIT, UNTIL_TIMEOUT, 2),
    LATE_BREAKER(CHILD, UNTIL_TIMEOUT, 1),
    LATE_TEMPLATE_COPY(OWN_UNIT, UNTIL_TIMEOUT, 1),
    LATE_TEMPLATE_BODY(STRANGER, UNTIL_TIMEOUT, 1);

    /** How the entrant's exchange is related to the holder's. */
    enum Kin {
        /** It is that exchange, or shares its unit of work. */
        OWN_UNIT,
        /** It is a direct copy. */
        CHILD,
        /** It is a copy of a copy, or one that Camel does not tie to its original. */
        DISTANT,
        STRANGER
    }

    /** How the holder waits for the entrant. */
    enum Wait {
        ON_SAME_THREAD,
        ON_OTHER_THREAD,
        NEVER,
        /** The entrant asks only after the holder has given up. */
        UNTIL_TIMEOUT
    }

    final Kin kin;
    final Wait wait;
    final int entrants;

    Leaving(Kin kin, Wait wait, int entrants) {
        this.kin = kin;
        this.wait = wait;
        this.entrants = entrants;
    }

    /** Returns the ways that work on this release of Camel. */
    static List<Leaving> available() {
        return Stream.of(values())
                .filter(way -> way != KAMELET || CamelRelease.RUNS_KAMELETS)
                .toList();
    }

    boolean isAwaited() {
        return wait == ON_SAME_THREAD || wait == ON_OTHER_THREAD;
    }
}
