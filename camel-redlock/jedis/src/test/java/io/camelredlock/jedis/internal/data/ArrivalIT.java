// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the first member concludes from a server's statistics and replicas (S-T7, S-D4). It has only the manual's permissions. */
@Tag("servers")
final class ArrivalIT {

    private static final String MARKER = "redlock-node:marker";
    private static final String USER =
            "SETUSER worker on >secret ~redlock* ~{redlock* -@all +auth +hello +eval +evalsha +info +ping"
                    + " +time +get +set +del +pttl +pexpire +hset +hmget +hdel +zadd +zrem +zrange +zremrangebyscore";

    @RegisterExtension
    final Engines engines = new Engines();

    @AutoClose
    private final RedisNodes nodes = RedisNodes.builder()
            .nodes(4)
            .unknown()
            .arguments("--repl-diskless-sync", "no")
            .start();

    private final RedisNode redis = nodes.get(0);

    @Test
    void datesTheMarkerFromTheStartOnlyIfTheStatisticsRuleOutEarlierLocks() throws IOException {
        RedisNode used = nodes.get(1);
        RedisNode reset = nodes.get(2);
        RedisNode hiding = nodes.get(3);
        Stream.of(used, reset).forEach(node -> node.command("EVAL", "return redis.call('TIME')", "0"));
        reset.command("CONFIG", "RESETSTAT");
        nodes.forEach(node -> Engines.await().until(() -> Long.parseLong(node.info("uptime_in_seconds")) >= 3));
        long before = System.currentTimeMillis();

        Stream.of(redis, used, reset).forEach(node -> member(node, node.address()));
        try (InfoMask mask = new InfoMask(hiding, Map.of("master_replid2", ""))) {
            member(hiding, mask.address());
        }

        assertThat(markedMillis(redis)).isLessThan(before - 1_000);
        assertThat(Stream.of(used, reset, hiding).map(ArrivalIT::markedMillis)).allMatch(millis -> millis >= before);
    }

    @Test
    void anIdleMasterThatLostItsReplicaCountsAsPromoted() {
        RedisNode replica = nodes.get(1);
        replica.command("REPLICAOF", redis.host(), Integer.toString(redis.port()));
        Engines.await().until(() -> replica.info("master_link_status").equals("up"));
        replica.kill();
        Engines.await().until(() -> redis.info("connected_slaves").equals("0"));

        assertThat(member(redis, redis.address()).nodes().get(0).doubtfulFor()).isGreaterThan(Duration.ofSeconds(60));
    }

    @Test
    void aBackupOfAnIdleMasterIsNoLostReplica() throws IOException {
        redis.command("SET", MARKER, "0:" + redis.info("run_id") + ":" + redis.info("master_replid") + ":0");
        BackupIT.backUp(redis);
        Engines.await().until(() -> redis.info("connected_slaves").equals("0"));
        assertThat(redis.info("repl_backlog_active")).isEqualTo("1");

        assertThat(member(redis, redis.address()).tryAcquire("job")).isPresent();
    }

    private Redlock member(RedisNode server, String address) {
        server.command("ACL", USER.split(" "));
        return Engines.connected(
                engines.connect(Engines.at(address).username("worker").password("secret"), RedlockOptions.builder()));
    }

    private static long markedMillis(RedisNode server) {
        String marker = server.get(MARKER).orElseThrow();
        return Long.parseLong(marker.substring(marker.lastIndexOf(':') + 1));
    }
}
