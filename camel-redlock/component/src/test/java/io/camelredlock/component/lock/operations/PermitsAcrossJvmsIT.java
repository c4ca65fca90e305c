// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.core.harness.Samples.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.Topologies;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three JVMs with 64 threads share 5 permits. Then one JVM takes them all and is killed. {@code -Dredlock.long=true}
 * runs 2,000 exchanges on each topology.
 */
@Tag("slow")
@Tag("alone")
@Tag("scenario")
final class PermitsAcrossJvmsIT {

    private static final int EXCHANGES = LONG ? 2_000 : 400;

    private record Event(int member, String kind, long nanos) {}

    private final Queue<Event> events = new ConcurrentLinkedQueue<>();
    private final AtomicInteger up = new AtomicInteger();

    static Stream<String> topologies() {
        return LONG ? Stream.of("three", "one", "sentinel", "cluster") : Stream.of("three");
    }

    @ParameterizedTest
    @MethodSource("topologies")
    void atMostFiveAreInsideAndEachMemberGetsItsShare(String topology) {
        try (RedisNodes nodes = Topologies.start(topology);
                JvmProcess victim = member(nodes, 0, 22);
                JvmProcess second = member(nodes, 1, 21);
                JvmProcess third = member(nodes, 2, 21)) {
            soon().until(() -> up.get() == 3);
            Stream.of(victim, second, third).forEach(member -> member.send("go"));
            soon().until(() -> of("enters").size() >= EXCHANGES);
            List<Event> entries = of("enters");

            victim.send("stay");
            soon().until(() -> of("stays").size() == 5);
            long killed = System.nanoTime();
            victim.kill();
            IntStream.range(0, 5).forEach(permit -> events.add(new Event(0, "leaves", killed)));
            // No key of the victim lasts longer than one ttl from now.
            assertThat(nodes.stream()
                            .flatMap(node -> node.keys("*redlock:*partner*").stream()
                                    .filter(key -> !key.endsWith(":meta"))
                                    .map(node::pttl)))
                    .isNotEmpty()
                    .allMatch(millis -> millis != -1 && millis <= PermitJvm.TTL.toMillis());
            soon().alias("five inside again").until(() -> mostInside(killed + 1) == 5);

            assertThat(mostInside(Long.MIN_VALUE)).isEqualTo(5);
            checkShares(topology, entries, killed);
        }
    }

    private void checkShares(String topology, List<Event> entries, long killed) {
        List<Long> percent = IntStream.range(0, 3)
                .mapToObj(member -> 100
                        * entries.stream()
                                .filter(entry -> entry.member() == member)
                                .count()
                        / entries.size())
                .toList();
        long back = of("enters").stream()
                .mapToLong(Event::nanos)
                .filter(nanos -> nanos > killed)
                .min()
                .orElseThrow();
        System.out.printf(
                "%s: shares %s %%, first permit back %d ms after the kill%n",
                topology, percent, (back - killed) / 1_000_000);
        assertThat(percent).allMatch(share -> share >= 20);
    }

    private JvmProcess member(RedisNodes nodes, int number, int threads) {
        return JvmProcess.of(PermitJvm.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx96m")
                .jvmOptions("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn")
                .arguments(nodes.addresses(), String.valueOf(threads))
                .onLine(line -> {
                    String[] words = line.split(" ", -1);
                    if (line.equals("up")) {
                        up.incrementAndGet();
                    } else {
                        events.add(new Event(number, words[0], Long.parseLong(words[1])));
                    }
                })
                .start();
    }

    private List<Event> of(String kind) {
        return events.stream().filter(event -> event.kind().equals(kind)).toList();
    }

    /** Counts up to the last report of the slower survivor, because a later departure may still be in its pipe. */
    private int mostInside(long from) {
        List<Event> sorted =
                events.stream().sorted(Comparator.comparingLong(Event::nanos)).toList();
        long until = Math.min(last(sorted, 1), last(sorted, 2));
        int inside = 0;
        int most = 0;
        for (Event event : sorted) {
            inside += event.kind().equals("leaves") ? -1 : 1;
            most = event.nanos() >= from && event.nanos() <= until ? Math.max(most, inside) : most;
        }
        return most;
    }

    private static long last(List<Event> events, int member) {
        return events.stream()
                .filter(event -> event.member() == member)
                .mapToLong(Event::nanos)
                .max()
                .orElseThrow();
    }

    private static ConditionFactory soon() {
        return await().atMost(PATIENCE.multipliedBy(3));
    }
}
