// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

@Tag("slow")
@Tag("scenario")
final class ReplicationIT {

    private static final String KEY = "{um}key";

    private static RedisNodes.Builder quick() {
        return RedisNodes.builder().failureTimeout(Duration.ofSeconds(1));
    }

    @Test
    void sentinelsReplaceAnIsolatedMasterAndNameItAgain() {
        try (RedisNodes nodes = quick().sentinel().start()) {
            Replication group = nodes.replication();
            RedisNode old = nodes.get(0);
            String history = old.info("master_replid");
            assertThat(nodes.addresses()).matches("redis-sentinel://(127.0.0.1:\\d+,?){3}#mymaster");
            assertMarked(group, 0, "");

            splitBrain(group);
            group.rejoin(old);

            assertThat(group.failOver(0)).isSameAs(old);
            assertThat(old.info("master_replid")).isEqualTo(history);
            assertThat(old.get(KEY)).contains("old");
            nodes.recover();
            assertMarked(group, 0, "");
        }
    }

    @Test
    void sentinelsWithPasswordsReplaceKilledAndFrozenMasters() {
        // A new master that stalls while its replica catches up must not cause a second fail-over.
        try (RedisNodes nodes = RedisNodes.builder()
                .failureTimeout(Duration.ofSeconds(3))
                .sentinel()
                .nodes(2)
                .password("data")
                .sentinelPassword("other")
                .sentinelConfig("user app on >secret +info")
                .start()) {
            Replication groups = nodes.replication();
            nodes.get(0).kill();
            nodes.get(1).freeze();
            List<RedisNode> promoted =
                    nodes.stream().map(groups::awaitPromotion).toList();
            nodes.recover();
            assertThat(nodes.all()).isEqualTo(promoted);
            assertMarked(groups, 1, "");

            RedisNode stale = groups.replica(0);
            groups.restartSentinel(2, stale);

            RedisNode sentinel = groups.witnesses().get(2);
            assertThat(sentinel.log()).contains("+monitor master mymaster 127.0.0.1 " + stale.port());
            assertThat(sentinel.command("AUTH", "app", "secret")).isEqualTo("OK");
            assertThat(sentinel.command("AUTH", "other")).isEqualTo("OK");
            groups.awaitUptime(Duration.ofMillis(1));
            assertThat(Long.parseLong(sentinel.info("uptime_in_seconds"))).isGreaterThan(1);
        }
    }

    @Nested
    final class InACluster {

        @RegisterExtension
        static final RedisNodesExtension REDIS =
                RedisNodesExtension.of(quick().cluster().password("data"));

        @Test
        void eachShardFailsOver(RedisNodes nodes) {
            Replication cluster = nodes.replication();
            List<RedisNode> before = nodes.all();
            assertThat(nodes.addresses()).startsWith("redis-cluster://127.0.0.1:");

            cluster.failOver(1);
            splitBrain(cluster);
            nodes.get(2).kill();
            cluster.awaitPromotion(nodes.get(2));
            nodes.recover();

            assertThat(nodes.all()).doesNotContainAnyElementsOf(before);
            assertThat(before).allMatch(node -> node.info("role").equals("slave"));
            assertMarked(cluster, 0, "{um}");
            assertMarked(cluster, 1, "{sm}");
            assertMarked(cluster, 2, "{pm}");
        }
    }

    @Test
    void aMovedAddressKeepsItsOldConnections() {
        try (RedisNodes nodes = RedisNodes.start(2);
                FaultProxy address = nodes.get(0).newProxy();
                Jedis early = new Jedis(address.host(), address.port());
                Jedis late = new Jedis(address.host(), address.port())) {
            early.ping();
            address.moveTo(nodes.get(1));
            late.set(KEY, "late");
            early.set(KEY, "early");

            assertThat(nodes.get(0).get(KEY)).contains("early");
            assertThat(nodes.get(1).get(KEY)).contains("late");
        }
    }

    @Test
    void evictionFollowsThePolicy() {
        try (RedisNodes nodes = RedisNodes.builder()
                .nodes(1)
                .arguments("--maxmemory-policy", "volatile-lru")
                .start()) {
            RedisNode node = nodes.get(0);
            node.command("SET", "volatile", "1", "EX", "600");
            node.command("SET", "permanent", "1");

            assertThat(node.evict()).isOne();
            assertThat(node.keys()).containsExactly("permanent");
            assertThat(node.info("maxmemory")).isEqualTo("0");
        }
    }

    private static void splitBrain(Replication replication) {
        RedisNode old = replication.master(0);
        long epoch = replication.epoch(0);
        replication.isolate(old);
        old.command("SET", KEY, "unreplicated");
        RedisNode promoted = replication.awaitPromotion(old);

        assertThat(promoted.command("SET", KEY, "new", "NX")).isEqualTo("OK");
        assertThat(old.command("SET", KEY, "old")).isEqualTo("OK");
        assertThat(replication.epoch(0)).isGreaterThan(epoch);
    }

    private static void assertMarked(Replication replication, int shard, String tag) {
        RedisNode master = replication.master(shard);
        assertThat(master.keys()).hasSize(2);
        assertThat(master.get(tag + "redlock-node:epoch")).contains("" + replication.epoch(shard));
        assertThat(master.get(tag + "redlock-node:marker").orElseThrow())
                .endsWith(master.info("run_id") + ":" + master.info("master_replid") + ":0");
    }
}
