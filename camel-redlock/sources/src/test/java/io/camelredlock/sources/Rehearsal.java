// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import io.camelredlock.component.RouteFinding;
import io.camelredlock.testkit.LeaderChangeDrill;
import io.camelredlock.testkit.LeaderChangeDrill.Event;
import io.camelredlock.testkit.LeaderChangeDrill.Fault;
import io.camelredlock.testkit.LeaderChangeDrill.Member;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The drill of one row on its server, with all events. It tolerates what the row admits. */
final class Rehearsal {

    /** Enough for a login on a busy machine, but less than the 45 s after which Kafka or Camel gives up on a consumer. */
    private static final Duration LONG_PATIENCE = Duration.ofSeconds(30);

    private final Row row;
    private final Source source;
    private final Application application;
    private final Queue<Integer> begun = new ConcurrentLinkedQueue<>();
    private final Queue<Integer> stored = new ConcurrentLinkedQueue<>();
    private List<Integer> begunBeforeOutages = List.of();

    Rehearsal(Row row, Source source) {
        this.row = row;
        this.source = source;
        this.application = new Application(row, source.placeholders(), begun::add, stored::add);
    }

    List<RouteFinding> findings() throws Exception {
        return application.findings();
    }

    LeaderChangeDrill drill() {
        LeaderChangeDrill drill = new LeaderChangeDrill(this::start, source::send, () -> List.copyOf(stored))
                .lostLeases()
                .crashes(application::launch)
                .patience(LONG_PATIENCE.plus(row.admittedWait()));
        for (Fault fault : Fault.values()) {
            for (Event event : Event.values()) {
                drill.tolerate(fault, event, row.admitted(fault, event));
            }
        }
        return drill;
    }

    /** Returns the items whose work an orderly change has cut off for good. */
    List<Integer> cutOff() {
        return begunBeforeOutages.stream()
                .filter(item -> !stored.contains(item))
                .toList();
    }

    /** The drill starts its last member of this JVM right after the last stop of the deployment. */
    private Member start(String nodes) throws Exception {
        begunBeforeOutages = List.copyOf(begun);
        return application.start(nodes);
    }
}
