// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.internal.script.DataMarker;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What the first member concludes from a server's statistics and replicas (S-T7, S-D4). It has only the manual's
 * permissions.
 */
@Tag("servers")
@Tag("slow")
final class NewMasterIT {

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
        assertThat(Stream.of(used, reset, hiding).map(NewMasterIT::markedMillis))
                .allMatch(millis -> millis >= before);
    }

    @Test
    void datesNoMarkerFromTheStartBehindAnAddressThatMayMove() {
        RedisNode fixed = nodes.get(1);
        Stream.of(redis, fixed)
                .forEach(node -> Engines.await().until(() -> Long.parseLong(node.info("uptime_in_seconds")) >= 3));
        long before = System.currentTimeMillis();

        member(redis, redis.newProxy().address());
        Engines.connected(engines.connect(
                Engines.at(fixed.newProxy().address()).addressLag(Duration.ZERO), RedlockOptions.builder()));

        assertThat(markedMillis(redis)).isGreaterThanOrEqualTo(before);
        assertThat(markedMillis(fixed)).isLessThan(before - 1_000);
    }

    @Test
    void anIdleMasterThatLostItsReplicaCountsAsPromoted() {
        loseReplica();

        Redlock member = member(redis, redis.address());

        assertThatExceptionOfType(TakeoverPendingException.class)
                .isThrownBy(() -> member.tryAcquire("job"))
                .withMessageContainingAll("its replica is missing", "addressLag=0")
                .satisfies(wait -> assertThat(wait.remaining()).isGreaterThan(Duration.ofSeconds(60)));
    }

    @Test
    void aLostReplicaCostsNothingIfTheAddressNeverMoves() {
        markOld();
        loseReplica();

        Redlock member = Engines.connected(
                engines.connect(Engines.at(redis.address()).addressLag(Duration.ZERO), RedlockOptions.builder()));

        assertThat(member.tryAcquire("job")).isPresent();
    }

    /**
     * A fingerprint for a ttl of 20 s lives for a minute after its last use. Only a user without sorted sets goes by
     * it.
     */
    @ParameterizedTest
    @CsvSource({"+zrange, 30000, true", "-zrange, 30000, true", "-zrange, 60000, false"})
    void aLeftoverFingerprintIsNoSignOfUse(String permission, String leftMillis, boolean isReturn) {
        markOld();
        loseReplica();
        redis.command("ACL", (USER + " " + permission).split(" "));
        redis.command("SET", "redlock-node:config", "test|1|20000|0.01", "PX", leftMillis);

        Engines.connected(engines.connect(
                Engines.at(redis.address()).username("worker").password("secret"), RedlockOptions.builder()));

        assertThat(DataMarker.showsReturn(redis.get(MARKER).orElseThrow())).isEqualTo(isReturn);
    }

    private void markOld() {
        redis.command("SET", MARKER, "0:" + redis.info("run_id") + ":" + redis.info("master_replid") + ":0");
    }

    private void loseReplica() {
        RedisNode replica = nodes.get(1);
        replica.command("REPLICAOF", redis.host(), Integer.toString(redis.port()));
        Engines.await().until(() -> replica.info("master_link_status").equals("up"));
        replica.kill();
        Engines.await().until(() -> redis.info("connected_slaves").equals("0"));
    }

    @Test
    void aBackupOfAnIdleMasterIsNoLostReplica() throws IOException {
        markOld();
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
