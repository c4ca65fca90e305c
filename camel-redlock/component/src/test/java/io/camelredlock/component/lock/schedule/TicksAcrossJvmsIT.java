// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.schedule;

import static io.camelredlock.component.lock.schedule.TickingJvm.FAST_MILLIS;
import static io.camelredlock.component.lock.schedule.TickingJvm.SLOW_MILLIS;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.core.harness.Samples.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.Topologies;
import io.camelredlock.component.lock.schedule.TickingMembers.Run;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * JVMs share a tick every 10 s and one every 2 s, while workers are killed and paused and Redis restarts or fails over.
 * {@code -Dredlock.long=true} runs 8 members for 10 minutes on three nodes, and 4 members for 2 minutes on each other
 * topology. {@code -Dticks.topology=sentinel} selects one.
 */
@Tag("slow")
@Tag("scenario")
@Tag("alone")
final class TicksAcrossJvmsIT {

    private static final Duration PAUSE = Duration.ofSeconds(7);

    private final List<Long> millisFromKillToRepeat = new ArrayList<>();
    private int pauses;

    static Stream<String> topologies() {
        return Stream.of(System.getProperty("ticks.topology", LONG ? "three,one,sentinel,cluster" : "three")
                .split(",", -1));
    }

    @ParameterizedTest
    @MethodSource("topologies")
    void everyTickIsFinishedOrCountedAsDropped(String topology) {
        boolean isFull = LONG && topology.equals("three");
        try (RedisNodes nodes = Topologies.start(topology);
                TickingMembers cluster = new TickingMembers(nodes.addresses())) {
            IntStream.range(0, isFull ? 8 : LONG ? 4 : 3).forEach(number -> cluster.add());
            soon().atMost(PATIENCE.multipliedBy(5))
                    .until(() -> cluster.members.stream().allMatch(member -> member.up));
            soon().alias("a first run").until(() -> !cluster.runs("fast").isEmpty());
            long first = (System.currentTimeMillis() / SLOW_MILLIS + 1) * SLOW_MILLIS;
            int ticks = isFull ? 60 : LONG ? 12 : 2;

            for (int number = 0; number < ticks; number++) {
                disturb(cluster, first + number * SLOW_MILLIS, LONG ? number % 6 : number * 3);
                if (number == (LONG ? ticks / 2 + 1 : 0)) {
                    disturb(nodes, topology);
                }
            }

            checkFastTicks(cluster, first, first + (ticks - 1) * SLOW_MILLIS + PAUSE.toMillis());
            checkRuns(cluster.runs("slow"), first);
            checkRuns(cluster.runs("fast"), first);
            System.out.printf(
                    "%s: %d slow ticks finished, %d pauses, ms from a kill to the repeat %s; %d fast runs, %d fast ticks"
                            + " dropped by some member%n",
                    topology,
                    ticks,
                    pauses,
                    millisFromKillToRepeat,
                    cluster.runs("fast").size(),
                    cluster.droppedFast.size());
        }
    }

    private static void disturb(RedisNodes nodes, String topology) {
        switch (topology) {
            case "sentinel", "cluster" -> nodes.replication().failOver(0);
            case "one" -> {
                nodes.get(0).kill();
                nodes.get(0).restart();
            }
            default -> {
                nodes.get(0).kill();
                nodes.get(0).restartEmpty();
            }
        }
    }

    /** Kills the worker in phase 0 and pauses it in phase 3. In every phase the tick must finish. */
    private void disturb(TickingMembers cluster, long tick, int phase) {
        Run run = soon().alias("the start of tick " + tick)
                .until(() -> runs(cluster, tick), runs -> !runs.isEmpty())
                .get(0);
        if (phase == 0) {
            long killed = run.member.kill();
            Run repeat = soon().until(() -> runs(cluster, tick), runs -> runs.size() > 1)
                    .get(1);
            millisFromKillToRepeat.add((repeat.began - killed) / 1_000_000);
        } else if (phase == 3) {
            run.member.freeze();
            soon().pollDelay(PAUSE).until(() -> true);
            run.member.process.thaw();
            soon().alias("the paused worker's loss").until(() -> run.lost);
            pauses++;
        }
        soon().alias("the end of tick " + tick).until(() -> cluster.isFinished("slow", tick));
        if (phase == 0 && LONG) {
            cluster.add();
        }
    }

    private static List<Run> runs(TickingMembers cluster, long tick) {
        return cluster.runs("slow").stream().filter(run -> run.tick == tick).toList();
    }

    private static void checkFastTicks(TickingMembers cluster, long first, long last) {
        soon().untilAsserted(() -> assertThat(LongStream.iterate(
                                first, tick -> tick <= last, tick -> tick + FAST_MILLIS)
                        .filter(tick -> !cluster.isFinished("fast", tick) && !cluster.droppedFast.contains(tick)))
                .as("fast ticks that were neither finished nor dropped")
                .isEmpty());
        soon().untilAsserted(() -> assertThat(cluster.members)
                .filteredOn(member -> member.killed == null)
                .allSatisfy(member -> assertThat(member.droppedCount).hasValue(member.droppedInLog.get())));
    }

    /**
     * A run may repeat only those that have lost their lease, and overlap only those whose member was killed or frozen.
     */
    private static void checkRuns(List<Run> runs, long first) {
        List<Run> before = new ArrayList<>();
        for (Run run : runs) {
            assertThat(before)
                    .as("runs that %s repeats or overlaps", run)
                    .noneMatch(earlier -> !earlier.hasLostItsLease()
                            && (earlier.tick >= run.tick || earlier.ended == null || earlier.ended > run.began))
                    .noneMatch(earlier -> earlier.overlapsWithoutExcuse(run));
            if (run.tick >= first) {
                before.add(run);
            }
        }
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(20));
    }
}
