// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.drill;

import static io.camelredlock.component.drill.DrillBench.POLL;
import static io.camelredlock.testkit.LeaderChangeDrill.Event.DEPLOYMENT;
import static io.camelredlock.testkit.LeaderChangeDrill.Event.NEW_LEADER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.testkit.LeaderChangeDrill;
import io.camelredlock.testkit.LeaderChangeDrill.Report;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.CamelContext;
import org.apache.camel.Processor;
import org.apache.camel.cluster.CamelClusterService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Slow steps, batches and slow changes get the right verdict with the drill's default settings. */
@Tag("slow")
@Tag("lengthy")
@Timeout(900)
@Execution(ExecutionMode.CONCURRENT)
final class DrillPaceIT {

    private final DrillBench bench = new DrillBench();

    /** A limited poll of an unsorted folder passes over the same old files for as long as new ones come. */
    @ParameterizedTest
    @CsvSource({"move=done, 150", "move=done, 1000", "maxMessagesPerPoll=5, 150"})
    void aFolderWithASlowStepPasses(String options, int stepMillis, @TempDir Path folder) throws Exception {
        Report report =
                new FolderApplication(folder, options, stepMillis).drill().run();

        assertThat(report.toString()).contains("OK deployment:").doesNotContain("met running work");
    }

    /** A batch whose items arrive one by one looks like a slow route, until it waits for the next hundred. */
    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void batchesOfAHundredFill(int millisPerItem) throws Exception {
        bench.drill(nodes -> bench.member(
                        nodes,
                        routes -> routes.from("master:items:" + POLL)
                                .filter(exchange -> bench.source.size() >= 100)
                                .process(exchange -> move(100, millisPerItem))))
                .run();

        assertThat(bench.target).hasSizeGreaterThanOrEqualTo(600);
    }

    /** The arrivals of the common group must not keep the sender from filling the rare one. */
    @Test
    void aRareGroupFillsBehindASlowPoll() throws Exception {
        List<List<Integer>> groups = List.of(new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>());
        Processor collect = exchange -> {
            for (Integer item = bench.source.poll(); item != null; item = bench.source.poll()) {
                List<Integer> group = groups.get(item % 10 == 0 ? 0 : 1);
                group.add(item);
                if (group.size() == 10) {
                    bench.target.addAll(group);
                    group.clear();
                }
            }
        };

        Report report = bench.drill(nodes -> bench.member(
                        nodes,
                        routes -> routes.from("master:items:timer:poll?period=2000")
                                .process(collect)))
                .run();

        assertThat(report.toString()).contains("0 never arrived");
    }

    @Test
    void aSlowRouteThatIsNotClusteredIsRefused() {
        LeaderChangeDrill drill = bench.drill(nodes -> bench.member(nodes, routes -> {
            routes.from("master:other:timer:other").stop();
            routes.from(POLL).process(exchange -> move(1, 600));
        }));

        assertThatThrownBy(drill::run).hasMessageContaining("the route that carries them is not clustered");
    }

    /** The drill waits for a slow start too, but items arrive meanwhile. */
    @Test
    void aSlowStepDownIsAGapButASlowStartIsNone() throws Exception {
        Duration slow = Duration.ofSeconds(12);
        AtomicBoolean lingered = new AtomicBoolean();
        Report report = bench.drill(nodes -> {
                    Thread.sleep(bench.contexts.size() == 2 ? slow.toMillis() : 0);
                    return bench.member(
                            nodes,
                            routes -> routes.from("master:items:" + POLL).process(exchange -> {
                                do { // only the first term is one long exchange, so its end cannot miss it
                                    move(1, 20);
                                } while (!lingered.get() && leads(exchange.getContext()));
                                Thread.sleep(lingered.getAndSet(true) ? 0 : slow.toMillis());
                            }));
                })
                .run();

        assertThat(report.longestGap(NEW_LEADER)).isGreaterThan(Duration.ofSeconds(10));
        assertThat(report.longestGap(DEPLOYMENT)).isLessThan(Duration.ofSeconds(10));
        assertThat(report.toString())
                .contains("OK new leader: longest gap "
                        + report.longestGap(NEW_LEADER).toMillis() + " ms");
    }

    @Test
    void theReportSaysIfNoChangeMetWorkInAClusteredRoute() throws Exception {
        Report report = bench.drill(nodes -> bench.member(nodes, routes -> {
                    routes.from("master:items:timer:idle?delay=3600000").stop();
                    routes.from(POLL)
                            .filter(exchange -> leads(exchange.getContext()))
                            .process(exchange -> move(1, 20));
                }))
                .run();

        assertThat(report.toString()).contains("No change of leader met running work");
    }

    private static boolean leads(CamelContext camel) {
        return camel.hasService(CamelClusterService.class).isLeader("items");
    }

    private void move(int items, int millisPerItem) throws InterruptedException {
        for (int moved = 0; moved < items; moved++) {
            Optional.ofNullable(bench.source.poll()).ifPresent(bench.target::add);
            Thread.sleep(millisPerItem);
        }
    }
}
