// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static io.camelredlock.jedis.internal.topology.Members.TTL;
import static io.camelredlock.jedis.internal.topology.Members.awaitCondition;
import static io.camelredlock.jedis.internal.topology.Members.awaitVotes;
import static io.camelredlock.jedis.internal.topology.Members.guarded;
import static io.camelredlock.jedis.internal.topology.Members.on;
import static io.camelredlock.jedis.internal.topology.Members.options;
import static io.camelredlock.jedis.internal.topology.Members.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Takeover;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.jedis.fixture.MemberJvm;
import io.camelredlock.jedis.internal.script.DataMarker;
import io.camelredlock.jedis.internal.script.Scripts;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * One address behind which the server changes (S-D1 to S-D3). {@link Members} fails a scenario in which two lead at
 * once.
 */
@Tag("slow")
@Tag("scenario")
class MovingAddressIT {

    private static final Duration LAG = Duration.ofSeconds(1);

    private interface OnAddress {
        void run(RedisNodes nodes, FaultProxy address, Members members) throws Exception;
    }

    @TestFactory
    List<DynamicTest> scenarios() {
        RedisNodes.Builder two = RedisNodes.builder().nodes(2).unknown();
        return new Scenarios()
                .add("Sentinel fail-over", behindAddress(RedisNodes.builder().sentinel(), this::promotion))
                .add("log after a promotion", behindAddress(RedisNodes.builder().sentinel(), this::loggedWait))
                .add("empty server", behindAddress(two, this::emptyServer))
                .add("unused server", behindAddress(two, this::unusedServer))
                .add("unused server, with a roll call", behindAddress(two, this::unusedServerKeepsTerm))
                .add("addressLag=0 although it moves", behindAddress(two, this::falsePromise))
                .add("replica", behindAddress(two, this::replica))
                .add("unreachable server", behindAddress(two, this::unreachable))
                .add("never moves", behindAddress(two, this::neverMoves))
                .tests();
    }

    private static Scenarios.Scenario behindAddress(RedisNodes.Builder servers, OnAddress scenario) {
        return () -> {
            try (RedisNodes nodes = servers.start();
                    Members members = new Members()) {
                scenario.run(nodes, nodes.get(0).newProxy(), members);
            }
        };
    }

    private void promotion(RedisNodes nodes, FaultProxy address, Members members) {
        moveAndWait(address, members, () -> nodes.replication().failOver(0));

        Redlock withoutLag = awaitVotes(members.connect(on(address.address()), guarded()));
        assertThat(withoutLag.nodes().get(0).doubtfulFor()).isGreaterThan(Duration.ofSeconds(40));
    }

    private void loggedWait(RedisNodes nodes, FaultProxy address, Members members) {
        List<String> log = new CopyOnWriteArrayList<>();
        try (JvmProcess member = JvmProcess.of(MemberJvm.class)
                .jvmOptions(
                        "-XX:TieredStopAtLevel=1",
                        "-Dorg.slf4j.simpleLogger.log.io.camelredlock.core.internal.takeover.TakeoverDelayReporter=info",
                        "-Dorg.slf4j.simpleLogger.log.io.camelredlock.core.internal.roll.RollLog=info")
                .arguments(address.address(), "" + TTL.toMillis())
                .onErrorLine(log::add)
                .start()) {
            member.send("lead orders");
            patiently().until(() -> nodes.get(0).get("redlock-leader:orders").isPresent());

            RedisNode promoted = nodes.replication().failOver(0);
            address.cut(); // The member misses the roll call.
            patiently().during(TTL).until(() -> true);
            address.moveTo(promoted);
            address.heal();

            // The wait is 2 × 4 s + drift + 60 s.
            patiently()
                    .untilAsserted(() -> assertThat(log)
                            .anyMatch(line -> line.contains("failed over"))
                            .anyMatch(line -> line.matches(".* wait [56]\\d{4} ms.*addressLag.*")));
        }
    }

    private void emptyServer(RedisNodes nodes, FaultProxy address, Members members) {
        nodes.get(0).ask(jedis -> {
            JedisRedlock.markKnownEmpty(jedis, "redlock:");
            return "";
        });

        moveAndWait(address, members, () -> nodes.get(1));

        patiently()
                .until(() -> nodes.get(0).ask(jedis -> jedis.pubsubChannels()).isEmpty());
    }

    /** A blue-green migration with the default times. The green server is old enough to have outlived any lock. */
    private void unusedServer(RedisNodes nodes, FaultProxy address, Members members) {
        RedlockOptionsBuilder guarded = RedlockOptions.builder().takeover(Takeover.GUARDED);
        long first = members.compete(1, on(address.address()), guarded);
        patiently().until(() -> Long.parseLong(nodes.get(1).info("uptime_in_seconds")) > 24);
        long start = System.nanoTime();

        address.moveTo(nodes.get(1));
        members.compete(1, on(address.address()), guarded);

        long second = members.awaitTermAfter(first);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(RedlockOptions.LONGEST_MIXED_TTL);
        assertThat(members.terms()).containsExactly(second);
        assertThat(DataMarker.showsReturn(
                        nodes.get(1).get("redlock-node:marker").orElseThrow()))
                .as("members wait as after a promotion")
                .isFalse();
    }

    /** The newcomer reaches the green server first, and must wait until the leader has brought its key there. */
    private void unusedServerKeepsTerm(RedisNodes nodes, FaultProxy address, Members members) {
        long term = members.compete(1, on(address.address()), RedlockOptions.builder());
        patiently().until(() -> Long.parseLong(nodes.get(1).info("uptime_in_seconds")) > 24);

        address.moveTo(nodes.get(1));
        members.compete(1, on(address.address()), RedlockOptions.builder());

        members.assertLasts(term, Duration.ofSeconds(25));
        assertThat(nodes.get(1).get("redlock-leader:orders")).isPresent();
    }

    private static void moveAndWait(FaultProxy address, Members members, Supplier<RedisNode> next) {
        JedisOptionsBuilder options = on(address.address()).addressLag(LAG);
        long first = members.compete(2, options, guarded());
        RedisNode server = next.get();
        long start = System.nanoTime();

        address.moveTo(server);
        members.compete(1, options, guarded());

        long second = members.awaitTermAfter(first);
        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .isGreaterThan(TTL.multipliedBy(2).plus(LAG));
        assertThat(members.terms()).containsExactly(second);
    }

    /** Shows that the referee sees two leaders, and that zero turns the checks off. */
    private void falsePromise(RedisNodes nodes, FaultProxy address, Members members) {
        assertThatThrownBy(() -> {
                    try (Members misled = new Members()) {
                        misled.compete(1, on(address.address()).addressLag(Duration.ZERO));
                        address.moveTo(nodes.get(1));
                        misled.compete(1, on(address.address()).addressLag(Duration.ZERO));
                        patiently().until(() -> misled.overlaps.get() > 0);
                    }
                })
                .hasMessageContaining("two leaders");
    }

    private void replica(RedisNodes nodes, FaultProxy address, Members members) {
        Redlock engine = awaitVotes(members.connect(on(address.address()).addressLag(Duration.ZERO)));
        nodes.get(0).command("REPLICAOF", nodes.get(1).host(), "" + nodes.get(1).port());
        awaitCondition(engine, "replica");

        address.moveTo(nodes.get(1));

        awaitVotes(engine);
    }

    private void unreachable(RedisNodes nodes, FaultProxy address, Members members) {
        Redlock guarded = awaitVotes(members.connect(on(address.address())));
        Redlock classic =
                awaitVotes(members.connect(on(address.address()), options().takeover(Takeover.CLASSIC)));
        nodes.get(1).kill();

        address.moveTo(nodes.get(1));

        awaitCondition(guarded, "not connected");
        patiently().during(Duration.ofSeconds(1)).until(classic::hasQuorum);
    }

    private void neverMoves(RedisNodes nodes, FaultProxy address, Members members) {
        long start = System.nanoTime();
        Redlock engine = members.connect(
                on(address.address()),
                RedlockOptions.builder().ttl(Duration.ofMillis(300)).notifications(false));
        awaitVotes(engine);

        patiently().until(() -> {
            IntStream.range(0, 20).forEach(i -> engine.inspectAsync("load"));
            return address.connections() > 5; // The admission by the roll call asks for a check or two.
        });

        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .as("a small ttl does not multiply the checks")
                .isGreaterThan(TTL);
        assertThat(nodes.get(0).calls("script|load"))
                .as("the first connection is still in use")
                .isEqualTo(Scripts.all().size());
    }
}
