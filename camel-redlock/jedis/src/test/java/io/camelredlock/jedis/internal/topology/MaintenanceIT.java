// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static io.camelredlock.jedis.internal.topology.Members.awaitCondition;
import static io.camelredlock.jedis.internal.topology.Members.awaitVotes;
import static io.camelredlock.jedis.internal.topology.Members.on;
import static io.camelredlock.jedis.internal.topology.Members.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import redis.clients.jedis.Jedis;

/**
 * Routine work on real Sentinels and clusters, with default options. {@link Members} fails a scenario in which two lead
 * at once.
 */
@Tag("slow")
@Tag("scenario")
class MaintenanceIT {

    /** Without a majority, a leadership would end within this time. */
    private static final Duration LEASE = RedlockOptions.defaults().ttl().plusSeconds(1);

    private static final Duration SETTLED = RedlockOptions.defaults().longestHold();

    private interface OnNodes {
        void run(RedisNodes nodes, Members members) throws Exception;
    }

    @TestFactory
    List<DynamicTest> scenarios() {
        return new Scenarios(9)
                .add("SENTINEL RESET while one is down", sentinel(this::resetWhileOneIsDown))
                .add("Sentinels remember replaced pods", sentinel(this::replacedSentinels))
                .add("Sentinels spell the master differently", sentinel(this::differentSpellings))
                .add("one listed Sentinel is reset", sentinel(this::oneListedSentinel))
                .add("the master's address moves", sentinel(this::namedAddressMoves))
                .add("announced names do not resolve", oneShard(this::unknownNames))
                .add("replaced cluster nodes stay listed", oneShard(this::replacedNodes))
                .add("the only replica is away", oneShard(this::replicaAway))
                .add("the first replica arrives", oneShard(this::firstReplica))
                .tests();
    }

    private static Scenarios.Scenario sentinel(OnNodes scenario) {
        return run(RedisNodes.builder().sentinel().failureTimeout(Duration.ofSeconds(30)), scenario);
    }

    private static Scenarios.Scenario oneShard(OnNodes scenario) {
        return run(RedisNodes.builder().cluster().nodes(1), scenario);
    }

    private static Scenarios.Scenario run(RedisNodes.Builder layout, OnNodes scenario) {
        return () -> {
            try (RedisNodes nodes = layout.start();
                    Members members = new Members()) {
                scenario.run(nodes, members);
            }
        };
    }

    private void resetWhileOneIsDown(RedisNodes nodes, Members members) {
        List<RedisNode> sentinels = nodes.replication().witnesses();
        long term = lead(members, nodes.addresses());
        awaitLateHellos(nodes, sentinels);

        sentinels.get(2).kill();
        reset(sentinels.get(0));
        Redlock newcomer = awaitVotes(members.connect(on(nodes.addresses()), RedlockOptions.builder()));
        Members.assertGetsFreeLock(newcomer);
        reset(sentinels.get(1));

        members.assertLasts(term, LEASE);
        assertThat(sentinels.subList(0, 2)).allMatch(sentinel -> peers(sentinel).size() == 1);
        awaitCondition(
                members.connect(on(nodes.addresses()), RedlockOptions.builder()),
                "restarted or reset",
                sentinels.get(2).address() + ": start");
    }

    /**
     * The member reaches the new Sentinels through other addresses than they announce, as it does through the names of
     * pods.
     */
    private void replacedSentinels(RedisNodes nodes, Members members) {
        try (RedisNodes successors = RedisNodes.builder().sentinel().start()) {
            List<RedisNode> sentinels = successors.replication().witnesses();
            sentinels.forEach(sentinel -> sentinel.command("SENTINEL", "REMOVE", "mymaster"));
            sentinels.forEach(sentinel -> monitor(sentinel, nodes.get(0).port()));
            patiently()
                    .until(() -> sentinels.stream()
                            .allMatch(sentinel -> peers(sentinel).size() == 5));
            nodes.replication().witnesses().forEach(RedisNode::kill);
            String listed = sentinels.stream()
                    .map(sentinel -> sentinel.newProxy().address())
                    .collect(Collectors.joining(",", "redis-sentinel://", "#mymaster"));
            awaitLateHellos(successors, sentinels);

            sentinels.get(0).kill();

            members.assertLasts(lead(members, listed), Duration.ofSeconds(1));
            assertThat(peers(sentinels.get(1))).hasSize(5);
        }
    }

    private void differentSpellings(RedisNodes nodes, Members members) {
        for (RedisNode sentinel : nodes.replication().witnesses()) {
            sentinel.command("SENTINEL", "REMOVE", "mymaster");
            monitor(sentinel, nodes.get(0).newProxy().port());
        }

        long term = lead(members, nodes.addresses());
        nodes.replication().witnesses().forEach(MaintenanceIT::reset);

        members.assertLasts(term, LEASE);
        assertThat(nodes.replication().witnesses())
                .map(sentinel -> sentinel.ask(jedis -> jedis.sentinelGetMasterAddrByName("mymaster")))
                .doesNotHaveDuplicates();
    }

    private void oneListedSentinel(RedisNodes nodes, Members members) {
        RedisNode sentinel = nodes.replication().witnesses().get(0);
        String listed = "redis-sentinel://" + sentinel.address() + "#mymaster";
        Redlock running = members.connect(on(listed), RedlockOptions.builder());
        awaitCondition(running, "list the address of each");
        nodes.replication().awaitUptime(SETTLED);

        reset(sentinel);
        Redlock newcomer = members.connect(on(listed), RedlockOptions.builder());
        awaitCondition(newcomer, "list the address of each");
        patiently().during(Duration.ofSeconds(6)).until(() -> reset(sentinel) == 1);

        awaitCondition(running, "list the address of each");
        assertThat(nodes.get(0).calls("script|load"))
                .as("members that connected to the master")
                .isZero();
    }

    private void namedAddressMoves(RedisNodes nodes, Members members) {
        try (RedisNodes successor = RedisNodes.builder().nodes(1).unknown().start()) {
            FaultProxy service = nodes.get(0).newProxy();
            nodes.replication().witnesses().forEach(sentinel -> sentinel.command("SENTINEL", "REMOVE", "mymaster"));
            nodes.replication().witnesses().forEach(sentinel -> monitor(sentinel, service.port()));
            long first = lead(members, nodes.addresses());

            service.moveTo(successor.get(0));
            lead(members, nodes.addresses());

            patiently()
                    .until(() -> successor.get(0).get("redlock-leader:orders").isPresent());
            members.assertLasts(first, Duration.ofSeconds(25)); // The roll call has moved the term.
            assertThat(nodes.get(0).info("role")).isEqualTo("master");
        }
    }

    private void unknownNames(RedisNodes nodes, Members members) {
        // No label of a DNS name may be this long, so the look-up fails on this machine.
        String name = "n".repeat(64) + ".invalid";
        List<RedisNode> servers = nodes.replication().servers();
        servers.forEach(server -> server.command("CONFIG", "SET", "cluster-announce-hostname", name));
        patiently()
                .until(() -> servers.stream()
                        .flatMap(server -> server.ask(Jedis::clusterNodes).lines())
                        .allMatch(line -> line.contains(name)));

        members.assertLasts(
                lead(members, "redis-cluster://localhost:" + nodes.get(0).port()), LEASE);
    }

    private void replacedNodes(RedisNodes nodes, Members members) {
        RedisNode master = nodes.get(0);
        RedisNode replica = nodes.replication().replica(0);
        long first = lead(members, nodes.addresses());
        String ghost = replica.ask(Jedis::clusterMyId);

        replica.command("CLUSTER", "RESET", "HARD");
        join(replica, master);
        patiently()
                .untilAsserted(() -> assertThat(members.engine(0).nodes().get(0).remark())
                        .contains("2 of 3 cluster nodes answer", "CLUSTER FORGET", ghost));
        assertThat(members.terms()).containsExactly(first);

        replica.command("CLUSTER", "RESET", "HARD");
        join(replica, master);
        awaitCondition(members.engine(0), "2 of 4 cluster nodes answer, and locks need 3", "CLUSTER FORGET", ghost);
        assertThat(members.engine(0).nodeConditions().toString()).doesNotContain("NAT");

        master.command("CLUSTER", "FORGET", ghost);
        members.awaitTermAfter(first);
    }

    /** The master alone cannot tell a dead replica from one that has taken over behind a partition. */
    private void replicaAway(RedisNodes nodes, Members members) {
        RedisNode replica = nodes.replication().replica(0);
        String id = replica.ask(Jedis::clusterMyId);
        long first = lead(members, nodes.addresses());

        replica.kill();
        awaitCondition(members.engine(0), "1 of 2 cluster nodes answer, and locks need 2", "CLUSTER FORGET", id);
        assertThat(members.engine(0).nodeConditions().toString()).doesNotContain("NAT");

        nodes.get(0).command("CLUSTER", "FORGET", id);
        members.awaitTermAfter(first);
    }

    private void firstReplica(RedisNodes nodes, Members members) {
        RedisNode master = nodes.get(0);
        RedisNode replica = nodes.replication().replica(0);
        String id = replica.ask(Jedis::clusterMyId);
        replica.command("CLUSTER", "RESET", "HARD");
        master.command("CLUSTER", "FORGET", id);
        long term = lead(members, "redis-cluster://localhost:" + master.port());

        join(replica, master);

        members.assertLasts(term, LEASE.plusSeconds(2));
        assertThat(replica.calls("cluster|nodes")).isGreaterThan(3);
        assertThat(replica.info("role")).isEqualTo("slave");
    }

    private static long lead(Members members, String nodes) {
        return members.compete(1, on(nodes), RedlockOptions.builder());
    }

    /** Waits until each Sentinel has had a hello from two others since all have run for the longest hold. */
    private static void awaitLateHellos(RedisNodes nodes, List<RedisNode> sentinels) {
        nodes.replication().awaitUptime(SETTLED.plusSeconds(1));
        long start = System.nanoTime();
        patiently().until(() -> {
            long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
            return sentinels.stream()
                            .flatMap(sentinel -> peers(sentinel).stream())
                            .filter(peer -> Long.parseLong(peer.get("last-hello-message")) < millis)
                            .count()
                    == 6;
        });
    }

    private static long reset(RedisNode sentinel) {
        return sentinel.ask(jedis -> jedis.sentinelReset("mymaster"));
    }

    private static void monitor(RedisNode sentinel, int port) {
        sentinel.command("SENTINEL", "MONITOR", "mymaster", "127.0.0.1", "" + port, "2");
    }

    private static List<Map<String, String>> peers(RedisNode sentinel) {
        return sentinel.ask(jedis -> jedis.sentinelSentinels("mymaster"));
    }

    private static void join(RedisNode replica, RedisNode master) {
        String busPort = master.ask(jedis -> jedis.configGet("cluster-announce-bus-port"))
                .getOrDefault("cluster-announce-bus-port", "");
        replica.command("CLUSTER", "MEET", master.host(), "" + master.port(), busPort);
        String masterId = master.ask(Jedis::clusterMyId);
        String replicaId = replica.ask(Jedis::clusterMyId);
        patiently().until(() -> replica.ask(Jedis::clusterNodes).contains(masterId));
        replica.command("CLUSTER", "REPLICATE", masterId);
        patiently().until(() -> master.ask(Jedis::clusterNodes).contains(replicaId));
    }
}
