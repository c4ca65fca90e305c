// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.balance;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.core.harness.Samples.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.core.harness.EarlierRelease;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Thirty partitions on member JVMs that start, stop and die. With {@code -Dredlock.long=true} the members have the
 * default ttl, restart until 100 namespaces have moved, and run on every topology.
 */
@Tag("slow")
@Tag("alone")
@Tag("scenario")
final class BalancedJvmsIT {

    private static final Duration TTL = Duration.ofSeconds(LONG ? 10 : 5);
    private static final int PARTITIONS = 30;

    /**
     * The members deal the free namespaces out anew while the old leases end one by one. A request of the previous deal
     * can still win, and its member then hands one namespace over later.
     */
    private static final int RACED = 2;

    private final PartitionLog log = new PartitionLog();
    private final Map<String, JvmProcess> members = new LinkedHashMap<>();
    private final List<AutoCloseable> started = new ArrayList<>();
    private String nodes = "";

    static List<Named<RedisNodes.Builder>> topologies() {
        List<Named<RedisNodes.Builder>> all = List.of(
                Named.of("three nodes", RedisNodes.builder().nodes(3)),
                Named.of("one node", RedisNodes.builder().nodes(1)),
                Named.of("Sentinel", RedisNodes.builder().sentinel()),
                Named.of("Cluster", RedisNodes.builder().cluster()));
        return LONG ? all : all.subList(0, 1);
    }

    @AfterEach
    void stopAll() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    @ParameterizedTest
    @MethodSource("topologies")
    void aLeaveAJoinAndAKillEachMoveTenAndHarmNoExchange(RedisNodes.Builder topology) {
        use(topology.start());
        List.of("a", "b", "c").forEach(this::join);
        awaitEvenShares();

        int restarts = LONG ? 6 : 1;
        for (int restart = 0; restart < restarts; restart++) {
            assertThat(movesOf(() -> stop(oldest()))).as("moves of a leave").isBetween(10L, 10L + RACED);
            String next = "restarted-" + restart;
            assertThat(movesOf(() -> join(next))).as("moves of a join").isEqualTo(10);
        }
        assertThat(movesOf(() -> kill(oldest()))).as("moves of a death").isBetween(10L, 10L + RACED);

        assertHarmless();
    }

    @Test
    @Tag("upgrade")
    void membersOfAReleaseShareAGroupWithTodaysDuringAnUpgradeAndARollBack() throws Exception {
        String earlier = EarlierRelease.PREVIOUS.classPath();
        use(RedisNodes.start(1));
        join("old", JvmProcess.of(PartitionJvm.class).classPath(earlier));
        awaitEvenShares();

        assertThat(movesOf(() -> join("new"))).as("moves to today's member").isEqualTo(15);
        assertThat(movesOf(() -> stop(oldest())))
                .as("moves when the release leaves")
                .isEqualTo(15);
        assertThat(movesOf(() -> join("back", JvmProcess.of(PartitionJvm.class).classPath(earlier))))
                .as("moves to the release")
                .isEqualTo(15);
        assertThat(movesOf(() -> stop(oldest())))
                .as("moves when today's member leaves")
                .isEqualTo(15);

        assertHarmless();
    }

    @Test
    @Tag("upgrade")
    void afterAnOutageEachRouteRunsOnceBesideAMemberOfARelease() throws Exception {
        String earlier = EarlierRelease.PREVIOUS.classPath();
        RedisNodes redis = RedisNodes.start(1);
        use(redis);
        join("old", JvmProcess.of(PartitionJvm.class).classPath(earlier));
        List.of("a", "b").forEach(this::join);
        awaitEvenShares();
        long gains = log.count("gains");

        redis.get(0).kill();
        patiently().during(TTL.multipliedBy(2)).until(() -> log.count("gains") == gains);
        redis.get(0).restartEmpty();

        patiently().until(() -> log.count("gains") >= gains + PARTITIONS);
        awaitEvenShares();
        assertThat(log.overlaps()).isEmpty();
    }

    private void use(RedisNodes redis) {
        started.add(redis);
        nodes = redis.addresses();
    }

    private void join(String name) {
        join(name, JvmProcess.of(PartitionJvm.class));
    }

    private void join(String name, JvmProcess.Builder jvm) {
        members.put(name, start(name, "part", PARTITIONS, jvm));
    }

    private JvmProcess start(String name, String template, int partitions, JvmProcess.Builder jvm) {
        JvmProcess process = jvm.jvmOptions(
                        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn")
                .arguments(nodes, name, Long.toString(TTL.toMillis()), template, Integer.toString(partitions))
                .onLine(line -> log.add(name, line))
                .start();
        started.add(0, process);
        return process;
    }

    private Map.Entry<String, JvmProcess> oldest() {
        Map.Entry<String, JvmProcess> oldest =
                Map.Entry.copyOf(members.entrySet().iterator().next());
        members.remove(oldest.getKey());
        return oldest;
    }

    private void stop(Map.Entry<String, JvmProcess> member) {
        member.getValue().terminate();
        assertThat(member.getValue().awaitExit(PATIENCE.multipliedBy(3))).isPresent();
    }

    private void kill(Map.Entry<String, JvmProcess> member) {
        member.getValue().kill();
        log.killed(member.getKey());
    }

    private long movesOf(Runnable change) {
        long before = log.count("gains");
        change.run();
        awaitEvenShares();
        return log.count("gains") - before;
    }

    private void awaitEvenShares() {
        awaitLoads(members.keySet().stream()
                .collect(Collectors.toMap(Function.identity(), name -> PARTITIONS / members.size())));
    }

    private void awaitLoads(Map<String, Integer> expected) {
        patiently().untilAsserted(() -> assertThat(log.loads()).isEqualTo(expected));
    }

    private void assertHarmless() {
        assertThat(log.count("fails")).as("failed exchanges").isZero();
        assertThat(log.overlaps()).isEmpty();
    }

    private static ConditionFactory patiently() {
        return await().atMost(PATIENCE.multipliedBy(3)).pollInterval(Duration.ofMillis(250));
    }
}
