// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.harness.Patience;
import io.camelredlock.core.integration.Pause;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import io.camelredlock.core.services.Pauses;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.internal.script.Scripts;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pauses on one Redis and on three. */
@Tag("servers")
final class PausesIT {

    private static final String KEY = "redlock-node:pauses";
    private static final Duration TTL = Duration.ofSeconds(3);

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(3);

    @RegisterExtension
    final Engines engines = new Engines();

    private final RedisNode redis = REDIS.nodes().get(0);

    private Redlock member(String addresses) {
        return following(engines.connected(addresses, Engines.ttl(TTL)));
    }

    private static Redlock following(Redlock engine) {
        engine.pauses().start(() -> {});
        read(engine.pauses());
        return engine;
    }

    private static void read(Pauses pauses) {
        pauses.refresh(Patience.PATIENCE).toCompletableFuture().join();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aPauseOutlastsFirstTheDataAndThenTheMembers(int count, RedisNodes nodes) {
        List<RedisNode> used = nodes.all().subList(0, count);
        Redlock first = following(engines.connected(Engines.addresses(used), RedlockOptions.builder()));
        String reason = "ü 😀 100% +\r\nother 9 paused 1 0 a b\0";
        Pause pause = first.pauses().pause("my {orders}", reason, "ann", null);

        used.forEach(RedisNode::kill);
        used.forEach(RedisNode::restartEmpty);
        used.forEach(node -> Engines.await().until(() -> node.pttl(KEY) == -1));
        first.close();

        Redlock next = following(engines.connected(Engines.addresses(used), RedlockOptions.builder()));
        assertThat(next.pauses().all())
                .containsExactly(new Pause("my {orders}", reason, "ann", pause.since(), Optional.empty()));
    }

    @Test
    void anOutdatedNodeBringsNoPauseBack(RedisNodes nodes) {
        Redlock first = member(nodes.addresses());
        first.pauses().pause("orders", "maintenance", "ann", null);
        String outdated =
                Engines.await().until(() -> redis.get(KEY), Optional::isPresent).orElseThrow();
        redis.kill();
        assertThat(first.pauses().resume("orders")).isTrue();
        first.close();
        redis.restartEmpty();
        redis.command("SET", KEY, outdated);

        assertThat(member(nodes.addresses()).pauses().all()).isEmpty();
        Engines.await().until(() -> redis.get(KEY).orElseThrow().contains("resumed"));
    }

    @Test
    void aFullRedisTakesOrders() {
        Pauses pauses = member(redis.address()).pauses();
        redis.command("CONFIG", "SET", "maxmemory", "1");
        try {
            pauses.pause("orders", "maintenance", "ann", null);
            assertThat(redis.get(KEY).orElseThrow()).contains("paused");
            assertThat(pauses.resume("orders")).isTrue();
        } finally {
            redis.command("CONFIG", "SET", "maxmemory", "0");
        }
    }

    @Test
    void aDamagedLineCostsOnlyThatLineAndIsLoggedOnce() {
        redis.command("SET", KEY, "orders 99999999999999 paused\roops\nreport 1 paused 1 0 ann why later");
        try (CapturedLog log = new CapturedLog()) {
            Pauses pauses = member(redis.address()).pauses();
            assertThat(pauses.all()).extracting(Pause::name).containsExactly("report");

            pauses.resume("another");
            pauses.pause("orders", "maintenance", "ann", null);

            assertThat(redis.get(KEY).orElseThrow())
                    .contains("why later", "maintenance")
                    .doesNotContain("oops");
            assertThat(log.lines())
                    .filteredOn(line -> line.contains("damaged"))
                    .singleElement()
                    .asString()
                    .contains("oops");
        }
    }

    @Test
    void aKeyOfAnotherTypeFailsOrdersButNoLock() {
        Redlock member = member(redis.address());
        redis.command("HSET", KEY, "foreign", "1");

        assertThatThrownBy(() -> member.pauses().resume("orders"))
                .isInstanceOf(QuorumUnreachableException.class)
                .hasMessageContaining(KEY);
        assertThat(member.tryAcquire("orders")).isPresent();
    }

    @Test
    void runAgainIsRefusedDuringAPauseAndThenRunsTheSkippedTick() {
        Redlock member = member(redis.address());
        Instant skipped = Instant.now().minusSeconds(60).truncatedTo(ChronoUnit.SECONDS);
        NavigableSet<Instant> ticks =
                new TreeSet<>(List.of(skipped.minusSeconds(60), skipped, skipped.plusSeconds(3_600)));
        member.marks("oncePerTick", Duration.ofDays(8))
                .write("report", ticks.first().toEpochMilli());
        redis.command("SET", KEY, "report 1 paused " + skipped.minusSeconds(30).toEpochMilli() + " 0 ann why");
        List<Instant> ran = new CopyOnWriteArrayList<>();
        try (ScheduledJob job = new ScheduledJob(member, "report", Schedule.of(ticks::higher))) {
            job.start(Runnable::run, run -> ran.add(run.tick()));
            assertThatIllegalStateException().isThrownBy(job::runAgain).withMessageContaining("paused");

            member.pauses().resume("report");

            assertThat(job.runAgain()).isEqualTo(skipped);
            Engines.await().untilAsserted(() -> assertThat(ran).containsExactly(skipped));
        }
    }

    @Test
    void aThousandNamesCostAnIdleMemberNoMoreTrafficThanOne() {
        Pauses pauses = member(redis.address()).pauses();

        long withOne = bytesOfReads(pauses, 1);
        long withThousand = bytesOfReads(pauses, 1_000);

        assertThat(pauses.all()).hasSize(500);
        assertThat(withThousand).isLessThan(2 * withOne);
    }

    /** Many reads outweigh the checks of the node and this test's own questions. */
    private long bytesOfReads(Pauses pauses, int names) {
        redis.command(
                "SET",
                KEY,
                IntStream.range(0, names)
                        .mapToObj(name ->
                                name + (name % 2 == 0 ? " 1 paused 1 0" : " 1 resumed 1 2") + " ann maintenance")
                        .collect(Collectors.joining("\n")));
        read(pauses);
        long before = bytes();
        IntStream.range(0, 200).forEach(each -> read(pauses));
        return bytes() - before;
    }

    private long bytes() {
        return Long.parseLong(redis.info("total_net_input_bytes"))
                + Long.parseLong(redis.info("total_net_output_bytes"));
    }

    @Test
    void anEngineThatDoesNotFollowThePausesLoadsNoScriptForThem() {
        redis.command("SCRIPT", "FLUSH");
        engines.connected(redis.address(), RedlockOptions.builder());

        assertThat(redis.command(
                        "SCRIPT",
                        "EXISTS",
                        Scripts.of(Verb.ACQUIRE).sha(),
                        Scripts.of(Verb.PAUSES).sha()))
                .isEqualTo(List.of(1L, 0L));
    }
}
