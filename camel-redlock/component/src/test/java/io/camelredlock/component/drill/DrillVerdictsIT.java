// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.drill;

import static io.camelredlock.component.drill.DrillBench.POLL;
import static io.camelredlock.testkit.LeaderChangeDrill.Event.DEPLOYMENT;
import static io.camelredlock.testkit.LeaderChangeDrill.Event.NEW_LEADER;
import static io.camelredlock.testkit.LeaderChangeDrill.Event.NO_CHANGE;
import static io.camelredlock.testkit.LeaderChangeDrill.Event.NO_LEADER;
import static io.camelredlock.testkit.LeaderChangeDrill.Event.SECOND_TERM;
import static io.camelredlock.testkit.LeaderChangeDrill.Fault.MISSING;
import static io.camelredlock.testkit.LeaderChangeDrill.Fault.REPEATED;
import static io.camelredlock.testkit.LeaderChangeDrill.Fault.STANDSTILL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.fixture.SideBySide;
import io.camelredlock.testkit.LeaderChangeDrill;
import io.camelredlock.testkit.LeaderChangeDrill.Member;
import io.camelredlock.testkit.LeaderChangeDrill.Report;
import io.camelredlock.testkit.LeaderChangeDrill.Starter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.main.Main;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Sound routes pass the drill, and it finds each kind of fault at the event that causes it. */
@Tag("slow")
@Tag("camel-contract")
final class DrillVerdictsIT {

    @RegisterExtension
    final SideBySide sideBySide = new SideBySide(8);

    @TempDir
    Path folder;

    private record Case(String name, SideBySide.Check<DrillBench> check) {
        @Override
        public String toString() {
            return name;
        }
    }

    @TestFactory
    List<DynamicTest> verdicts() {
        return sideBySide.begin(
                List.of(
                        new Case("a folder behind master: on Camel Main", this::folderBehindMaster),
                        new Case("a folder under the policy", this::folderUnderPolicy),
                        new Case("a consumer that is dead in its second term", this::deadInSecondTerm),
                        new Case("a lost item", this::lostItem),
                        new Case("repetitions within their maximum", this::toleratedRepetitions),
                        new Case("repetitions beyond their maximum", this::tooManyRepetitions),
                        new Case("one maximum for all events", this::maximumForAllEvents),
                        new Case("repetitions at another event", this::repetitionsElsewhere)),
                each -> each.check().run(new DrillBench()));
    }

    private void folderBehindMaster(DrillBench bench) throws Exception {
        Path inbox = folder.resolve("master");
        assertSound(bench, inbox, nodes -> {
            RedlockClusterService cluster = new RedlockClusterService();
            cluster.setNodes(nodes);
            cluster.setKeyPrefix("redlock:");
            Main main = new Main();
            main.bind("cluster", cluster);
            main.configure().addLambdaRouteBuilder(routes -> store(routes.from("master:inbox:file:" + inbox), bench));
            main.start();
            bench.contexts.add(main.getCamelContext());
            return new Member(main.getCamelContext(), main::stop);
        });
    }

    private void folderUnderPolicy(DrillBench bench) throws Exception {
        Path inbox = folder.resolve("policy");
        assertSound(
                bench,
                inbox,
                nodes -> bench.member(
                        nodes,
                        routes -> store(
                                routes.from("file:" + inbox).routePolicy(ClusteredRoutePolicy.forNamespace("inbox")),
                                bench)));
    }

    private static void store(RouteDefinition route, DrillBench bench) {
        route.delay(10)
                .syncDelayed()
                .process(exchange ->
                        bench.target.add(Integer.valueOf(exchange.getMessage().getBody(String.class))));
    }

    private void assertSound(DrillBench bench, Path inbox, Starter starter) throws Exception {
        Files.createDirectory(inbox);
        Report report = new LeaderChangeDrill(
                        starter,
                        item -> Files.move(
                                Files.writeString(inbox.resolve(".part"), Integer.toString(item)),
                                inbox.resolve(item + ".txt")),
                        () -> bench.target)
                .run();

        assertThat(report.toString())
                .containsPattern(
                        "^OK no change:.*\nOK new leader:.*\nOK second term:.*\nOK no leader:.*\nOK deployment:.*\nOf ")
                .endsWith(" items, 0 never arrived, and 0 arrived too late.");
        assertThat(bench.contexts).hasSize(4).allMatch(context -> context.isStopped());
    }

    private void deadInSecondTerm(DrillBench bench) {
        LeaderChangeDrill drill = bench.drill(nodes -> {
            boolean faulty = bench.contexts.isEmpty();
            AtomicInteger terms = new AtomicInteger();
            return bench.member(
                    nodes,
                    routes -> polls(routes).process(exchange -> {
                        int term = terms.addAndGet(beginsTerm(exchange) ? 1 : 0);
                        if (!faulty || term != 2) {
                            bench.moveAll();
                        }
                    }));
        });

        assertThatThrownBy(drill.tolerate(MISSING)::run)
                .hasMessageContainingAll(
                        "OK new leader:", "FAILED second term: STANDSTILL for 10000 ms; MISSING", "OK no leader:")
                .hasMessageFindingMatch(" 0 never arrived, and [1-9]\\d+ arrived too late");
        bench.assertNothingRuns();
    }

    private void lostItem(DrillBench bench) {
        LeaderChangeDrill drill = bench.drill(atTerm(
                bench,
                4,
                () -> bench.source.remove(
                        bench.source.stream().skip(10).findFirst().orElseThrow())));

        assertThatThrownBy(drill::run)
                .hasMessageContainingAll(
                        "The route failed the drill.", "OK second term:", "FAILED no leader: MISSING 1 (item ")
                .hasMessageContainingAll("OK deployment:", " 1 never arrived");
    }

    private void toleratedRepetitions(DrillBench bench) throws Exception {
        Report report =
                repeatsTwoAtNewLeader(bench).tolerate(REPEATED, NEW_LEADER, 2).run();

        assertThat(List.of(NO_CHANGE, NEW_LEADER, SECOND_TERM, NO_LEADER, DEPLOYMENT))
                .map(event -> report.count(REPEATED, event))
                .containsExactly(0, 2, 0, 0, 0);
        assertThat(List.of(MISSING, REPEATED, STANDSTILL)).map(report::count).containsExactly(0, 2, 0);
        assertThat(report.toString()).contains("TOLERATED new leader: REPEATED 2 (among items 0 to 1), tolerated");
        bench.assertNothingRuns();
    }

    private void tooManyRepetitions(DrillBench bench) {
        assertThatThrownBy(repeatsTwoAtNewLeader(bench).tolerate(REPEATED).tolerate(REPEATED, NEW_LEADER, 1)::run)
                .hasMessageContaining("FAILED new leader: REPEATED 2 (among items 0 to 1), but at most 1 tolerated");
    }

    private void maximumForAllEvents(DrillBench bench) {
        assertThatThrownBy(repeatsTwoAtNewLeader(bench).tolerate(REPEATED, 1)::run)
                .hasMessageContaining("FAILED new leader: REPEATED 2 (among items 0 to 1), but at most 1 tolerated");
    }

    private void repetitionsElsewhere(DrillBench bench) {
        assertThatThrownBy(repeatsTwoAtNewLeader(bench)
                        .tolerate(REPEATED, DEPLOYMENT)
                        .tolerate(MISSING)::run)
                .hasMessageContaining("FAILED new leader: REPEATED 2 (among items 0 to 1); longest gap ");
    }

    private static LeaderChangeDrill repeatsTwoAtNewLeader(DrillBench bench) {
        return bench.drill(atTerm(bench, 2, () -> bench.source.addAll(List.of(0, 1))));
    }

    /** The terms of all members count together, from 1. */
    private static Starter atTerm(DrillBench bench, int term, Runnable fault) {
        AtomicInteger terms = new AtomicInteger();
        return nodes -> bench.member(
                nodes,
                routes -> polls(routes).process(exchange -> {
                    if (beginsTerm(exchange) && terms.incrementAndGet() == term) {
                        fault.run();
                    }
                    bench.moveAll();
                }));
    }

    private static RouteDefinition polls(RouteBuilder routes) {
        return routes.from("master:items:" + POLL + "&includeMetadata=true");
    }

    private static boolean beginsTerm(Exchange exchange) {
        return exchange.getProperty(Exchange.TIMER_COUNTER, Long.class) == 1;
    }
}
