// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.FreePorts;
import io.camelredlock.testkit.RedisBackend;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imitations of the managed services that grant no lock without a further step, and the errors that name that step. */
@Tag("slow")
@Tag("scenario")
final class ManagedServicesIT {

    /**
     * A cluster of one node refuses keys in different slots. With these lines it looks like one server, as a sharded
     * database does.
     */
    private static final Map<String, String> AS_ONE_SERVER =
            Map.of("redis_mode", "", "cluster_enabled", "", "master_replid", "", "master_replid2", "");

    @RegisterExtension
    final Engines engines = new Engines();

    private static RedisNodes.Builder servers(int count) {
        return RedisNodes.builder().nodes(count).backend(RedisBackend.EMBEDDED).unknown();
    }

    private static RedisNodes clusterNode() {
        return servers(1)
                .arguments("--cluster-enabled", "yes", "--cluster-port", Integer.toString(FreePorts.next()))
                .start();
    }

    private static RedisNode withAllSlots(RedisNodes nodes) {
        RedisNode node = nodes.get(0);
        node.ask(jedis -> jedis.clusterAddSlots(IntStream.range(0, 16_384).toArray()));
        Engines.await().until(() -> node.ask(jedis -> jedis.clusterInfo()).contains("cluster_state:ok"));
        return node;
    }

    private static RedlockOptionsBuilder marker() {
        return Engines.ttl(Duration.ofSeconds(4)).takeover(Takeover.MARKER).timeout(PATIENCE);
    }

    private static void assertRefusal(Redlock member, String... words) {
        Engines.await()
                .untilAsserted(() -> assertThatThrownBy(() -> member.tryAcquire("order"))
                        .isInstanceOf(QuorumUnreachableException.class)
                        .hasMessageContainingAll(words));
    }

    @Test
    void shardedDatabaseNamesAPrefixWithAHashTag() throws IOException {
        try (RedisNodes nodes = clusterNode();
                InfoMask endpoint = new InfoMask(withAllSlots(nodes), AS_ONE_SERVER)) {
            Redlock member = engines.connect(Engines.at(endpoint.address()), marker());

            assertRefusal(member, "keyPrefix={redlock}:", "no member gets locks", "redis-cluster://");
        }
    }

    @Test
    void realClusterIsNotToldToChangeItsPrefix() {
        try (RedisNodes nodes = clusterNode()) {
            Redlock member = engines.connect(Engines.at(withAllSlots(nodes).address()), marker());

            assertRefusal(member, "write redis-cluster://");
            assertThat(member.nodeConditions().toString()).doesNotContain("keyPrefix");
        }
    }

    @Test
    void shardedDatabaseServesEveryFeatureUnderAHashTag() throws Exception {
        try (RedisNodes nodes = clusterNode();
                InfoMask endpoint = new InfoMask(withAllSlots(nodes), AS_ONE_SERVER)) {
            Redlock one = engines.connect(Engines.at(endpoint.address()).keyPrefix("{redlock}:"), marker());
            Redlock other = engines.connect(Engines.at(endpoint.address()).keyPrefix("{redlock}:"), marker());

            assertLocksExclude(Engines.connected(one), Engines.connected(other));
            assertLeaderChanges(one, other);
            assertThat(new Once(one, "mails").run("{7}", (lease, signal) -> "sent"))
                    .contains("sent");
            assertThat(new Once(other, "mails").run("{7}", (lease, signal) -> "sent again"))
                    .isEmpty();
            assertTicksRunOnce(one, other);
            assertThat(nodes.get(0).keys()).isNotEmpty().allMatch(key -> key.startsWith("{redlock}"));
        }
    }

    private static void assertLocksExclude(Redlock one, Redlock other) throws InterruptedException {
        Lease both = one.acquire(one.request("order-7", "{customer}-1")).orElseThrow();
        assertThat(other.tryAcquire("order-7")).isEmpty();
        both.release();
        other.acquire(other.request("order-7")).orElseThrow().release();
    }

    private static void assertLeaderChanges(Redlock one, Redlock other) {
        LeaderElection first = one.election("reports", new ElectionListener() {});
        first.start();
        Engines.await().until(() -> first.fencingToken().isPresent());
        LeaderElection second = other.election("reports", new ElectionListener() {});
        second.start();
        Engines.await().until(() -> second.leader().isPresent());
        assertThat(second.fencingToken()).isEmpty();
        first.stop(CompletableFuture.completedFuture(true));
        Engines.await().until(() -> second.fencingToken().isPresent());
    }

    private static void assertTicksRunOnce(Redlock one, Redlock other) {
        Schedule often = Schedule.every(Duration.ofSeconds(1));
        List<Instant> ticks = new CopyOnWriteArrayList<>();
        ExecutorService threads = Executors.newCachedThreadPool();
        try (ScheduledJob here = new ScheduledJob(one, "sales", often);
                ScheduledJob there = new ScheduledJob(other, "sales", often)) {
            List.of(here, there).forEach(job -> job.start(threads, run -> ticks.add(run.tick())));
            Engines.await().until(() -> ticks.size() >= 3);
        } finally {
            threads.shutdown();
        }
        assertThat(ticks).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"TIME, it refuses the command TIME in scripts", "ZRANGEBYLEX, ''"})
    void serverThatRefusesTimeInScriptsIsToldSo(String disabled, String refusal) throws InterruptedException {
        try (RedisNodes nodes =
                servers(1).arguments("--rename-command", disabled, "hidden").start()) {
            Redlock member = engines.connect(Engines.at(nodes.addresses()), marker());

            if (refusal.isEmpty()) {
                assertThat(member.acquire(member.request("order"))).isPresent();
            } else {
                assertRefusal(member, refusal);
            }
        }
    }

    /** ElastiCache Serverless shows itself as a master on one port and its replica on another. */
    @Test
    void closedPortOfAReplicaIsNamed() {
        try (RedisNodes masters = clusterNode();
                RedisNodes replicas = clusterNode()) {
            RedisNode master = withAllSlots(masters);
            RedisNode replica = replicas.get(0);
            String bus = master.ask(jedis -> jedis.configGet("cluster-port")).get("cluster-port");
            replica.command("CLUSTER", "MEET", master.host(), Integer.toString(master.port()), String.valueOf(bus));
            String id = master.ask(jedis -> jedis.clusterMyId());
            Engines.await().ignoreExceptions().until(() -> replica.command("CLUSTER", "REPLICATE", id) != null);
            Engines.await()
                    .until(() -> master.ask(jedis -> jedis.clusterNodes()).contains("slave"));
            replica.kill();

            Redlock member = engines.connect(Engines.at("redis-cluster://" + master.address()), marker());

            assertRefusal(member, "if a firewall or security group closes port " + replica.port() + ", open it");
        }
    }
}
