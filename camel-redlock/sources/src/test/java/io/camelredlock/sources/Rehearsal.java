// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RouteFinding;
import io.camelredlock.testkit.LeaderChangeDrill;
import io.camelredlock.testkit.LeaderChangeDrill.Event;
import io.camelredlock.testkit.LeaderChangeDrill.Fault;
import io.camelredlock.testkit.LeaderChangeDrill.Member;
import io.camelredlock.testkit.LeaderChangeDrill.Report;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.camel.CamelContext;
import org.apache.camel.impl.DefaultCamelContext;

/**
 * The drill of one row on its server, with all events, and then the restart of that server. It tolerates what the row
 * admits.
 */
final class Rehearsal {

    /**
     * Enough for a login on a busy machine, but less than the 45 s after which Kafka or Camel gives up on a consumer.
     */
    private static final Duration LONG_PATIENCE = Duration.ofSeconds(30);

    /** The drill waits up to twice its patience for each loss, and some rows admit one at every event. */
    private static final Duration SHORT_PATIENCE = Duration.ofSeconds(15);

    private final Row row;
    private final Source source;
    private final Application application;
    private final Queue<Integer> begun = new ConcurrentLinkedQueue<>();
    private final Queue<Integer> stored = new ConcurrentLinkedQueue<>();
    private List<Integer> begunBeforeOutages = List.of();

    Rehearsal(Platform platform, Row row, Source source) {
        this(platform, row, source, Map.of());
    }

    /** Gives the application further properties. */
    Rehearsal(Platform platform, Row row, Source source, Map<String, String> more) {
        this.row = row;
        this.source = source;
        Map<String, String> properties = new HashMap<>(source.placeholders());
        properties.putAll(more);
        this.application = new Application(platform, row, properties, begun::add, stored::add);
    }

    /** Fails unless the page names the releases on this class path. */
    void verifyReleases() throws Exception {
        try (CamelContext camel = new DefaultCamelContext()) {
            Package component =
                    camel.getComponent(row.scheme(), true, false).getClass().getPackage();
            assertThat(row.tested())
                    .startsWith(component.getImplementationVersion())
                    .endsWith(source.server());
        }
    }

    /** Runs the drill, and fails unless the route does what its row says. */
    void verify(String name) throws Exception {
        Thread.currentThread().setName(name); // tells the drills apart in the log
        assertThat(findings()).map(RouteFinding::id).isEqualTo(row.acknowledged());

        Report report = orderlyDrill().lostLeases().crashes(application::launch).run();

        System.out.println(name + "\n" + report);
        // A row that admits a loss between two leaders admits none of running work.
        assertThat(cutOff()).as("items that were cut off").isEmpty();
        assertThatAnAdmittedLossHappened(report, Event.NO_LEADER);
        assertThatAnAdmittedLossHappened(report, Event.CUT_OFF, Event.REDIS_AWAY, Event.REDIS_EMPTY);
        assertThatAnAdmittedLossHappened(report, Event.CRASH);
        if (row.isTestedWithRestart()) {
            verifyRestart(name);
        }
    }

    private void verifyRestart(String name) throws Exception {
        List<Integer> repeated = new ServerRestart(
                        application.platform(), row, application.properties(), (RestartableSource) source)
                .repeatedItems();

        System.out.println(name + "\nrestart of the server: none missing, " + repeated.size() + " repeated");
        assertThat(repeated).as("repeated at a restart").hasSizeLessThanOrEqualTo(row.admittedRepeatsAtRestart());
    }

    /** Repeats are not demanded, because they depend on the moment of the fault. */
    private void assertThatAnAdmittedLossHappened(Report report, Event... events) {
        if (row.admitted(Fault.MISSING, events[0]) > 0) {
            assertThat(events)
                    .as("events of %s", row)
                    .anyMatch(event -> report.count(Fault.MISSING, event) > 0, "loses items");
        }
    }

    List<Integer> stored() {
        return List.copyOf(stored);
    }

    List<RouteFinding> findings() throws Exception {
        return application.findings();
    }

    /** Returns the drill without lost leases and the crash. */
    LeaderChangeDrill orderlyDrill() {
        Duration patience = row.admitted(Fault.MISSING, Event.NEW_LEADER) > 0 ? SHORT_PATIENCE : LONG_PATIENCE;
        LeaderChangeDrill drill = new LeaderChangeDrill(this::start, source::send, this::stored)
                .patience(patience.plus(row.admittedWait()));
        for (Fault fault : Fault.values()) {
            for (Event event : Event.values()) {
                drill.tolerate(fault, event, row.admitted(fault, event));
            }
        }
        return drill;
    }

    /** Returns the items whose work an orderly change has cut off for good. */
    private List<Integer> cutOff() {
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
