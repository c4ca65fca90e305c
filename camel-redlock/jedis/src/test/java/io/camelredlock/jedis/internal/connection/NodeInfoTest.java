// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisDataException;

class NodeInfoTest {

    @Test
    void aMasterMayVote() {
        NodeInfo found = inspect(
                "# Server\r\nredis_version:7.0.15\r\nredis_mode:standalone\r\nrun_id:abc\r\n",
                "# Replication\r\nrole:master\r\nmaster_replid:def\r\n",
                "loading:0\r\n");

        assertThat(found.runId()).isEqualTo("abc");
        assertThat(found.replicationId()).isEqualTo("def");
        assertThat(found.missing()).isEmpty();
        assertThat(found.mayVote()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "role:slave, replica",
        "redis_mode:cluster, redis-cluster://",
        "server_mode:cluster, redis-cluster://",
        "server_mode:sentinel, redis-sentinel://",
        "redis_mode:sentinel, Sentinel",
        "loading:1, loading",
        "redis_version:5.0.14, 6.0 or later"
    })
    void refusesServersThatAreNoReadyMaster(String field, String reason) {
        assertThat(inspect(field).refusal()).contains(reason);
    }

    @ParameterizedTest
    @CsvSource({"6.0.14", "6.2.0", "6.2.11", "7.0.15", "8.0.1", "255.255.255", "next", "''"})
    void theseVersionsMayVote(String version) {
        assertThat(inspect("redis_version:" + version).mayVote()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "5.0.14.1, Windows, true, false",
        "5.0.14, Linux 6.1.0 x86_64, false, false",
        "5.0.14, '', false, false",
        "3.0.504, Windows, false, false",
        "7.2.5, Windows, true, true"
    })
    void before6OnlyThePortForWindowsVotesAndOnlyByAddress(
            String version, String os, boolean byAddress, boolean witnessed) {
        NodeInfo found = inspect("redis_version:" + version, "os:" + os);

        assertThat(found.mayVote()).isEqualTo(byAddress);
        assertThat(found.asWitnessed().mayVote()).isEqualTo(witnessed);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "repl_backlog_active:1 connected_slaves:0 | true",
                "repl_backlog_active:1 connected_slaves:1 slave0:state=online,lag=45 | true",
                "repl_backlog_active:1 connected_slaves:2 slave0:state=online,lag=45 slave1:state=online,lag=1 | false",
                "repl_backlog_active:1 connected_slaves:1 | false",
                "repl_backlog_active:1 | false",
                "repl_backlog_active:0 connected_slaves:0 | false"
            })
    void detectsLostAndSilentReplicas(String fields, boolean hasLost) {
        assertThat(inspect(fields.split(" ")).hasLostReplicas(Duration.ofSeconds(20)))
                .isEqualTo(hasLost);
    }

    @Test
    void namesAMissingInfoPermission() {
        Object noPermission =
                new JedisAccessControlException("NOPERM this user has no permissions to run the 'info' command");

        NodeInfo found = NodeInfo.of(List.of(noPermission, noPermission, noPermission));

        assertThat(found.mayVote()).isTrue();
        assertThat(found.runId()).isEmpty();
        assertThat(found.missing()).contains("'info'");
    }

    @Test
    void reportsOtherErrorsAsTheRefusal() {
        NodeInfo found = NodeInfo.of(List.of(new JedisDataException("BUSY Redis is busy running a script.")));

        assertThat(found.refusal()).contains("BUSY");
    }

    private static NodeInfo inspect(String... replies) {
        return NodeInfo.of(
                Arrays.stream(replies).map(reply -> reply.getBytes(UTF_8)).toList());
    }
}
