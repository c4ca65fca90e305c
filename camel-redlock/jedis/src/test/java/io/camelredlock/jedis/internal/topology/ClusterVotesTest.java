// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.jedis.internal.options.NodeAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.util.JedisClusterCRC16;

/** Whom a member asks in a Redis Cluster, and what that costs (S-K2). */
class ClusterVotesTest {

    private static final NodeAddress SEED = address("seed");
    private static final Duration MAX_AGE = Duration.ofSeconds(10);

    private final ClusterVotes votes = new ClusterVotes(List.of(SEED), MAX_AGE);
    private final Map<String, List<NodeAddress>> nodes = new HashMap<>();
    private String owner = "0";
    private long now;
    private int counts;

    @Test
    void readsClusterNodes() {
        ClusterView view = ClusterView.parse("""
        a :6379@16379 myself,master - 0 0 1 connected 0-5460 [8193-<-b]
        b 10.0.0.2:6379@16379,B.example,shard-id=7 master - 0 0 2 connected 8193 9000-9001
        c fd00::3:6380@16380, master,fail - 0 0 3 disconnected 10923-16383
        d :0@0 slave,noaddr a 0 0 1 disconnected
        e 10.0.0.5:6379@16379 handshake - 0 0 0 connected
        """, true);

        assertThat(view.selfId()).isEqualTo("a");
        assertThat(view.owners().values())
                .map(named -> named.id() + named.epoch())
                .containsExactly("a1", "b2", "c3");
        assertThat(view.nodes()).hasToString("{a=[], b=[b.example:6379, 10.0.0.2:6379], c=[[fd00::3]:6380], d=[]}");
        assertThat(view.nodes().get("b")).allMatch(NodeAddress::tls);
        assertThat(ClusterCell.values()).allMatch(cell -> JedisClusterCRC16.getSlot(cell.tag()) == cell.slot());
    }

    @Test
    void triesIpAddressOnlyAfterHostNameHasFailed() {
        nodes.put("0", List.of(address("name-0"), address("ip-0")));
        nodes.put("1", List.of(address("name-1"), address("ip-1")));
        answer(SEED, "1");
        assertThat(votes.toAsk()).containsOnly(SEED, address("name-0"));

        votes.failed(address("name-0"));
        votes.update(now);
        assertThat(votes.toAsk()).contains(address("ip-0"));
        assertThat(votes.reports(ClusterCell.FIRST))
                .as("no node connects to the host name")
                .isEmpty();
        answer(address("ip-0"), "0");

        assertThat(votes.toAsk()).containsOnly(address("ip-0"), address("name-1"));
        assertThat(master()).contains(address("ip-0"));
    }

    @Test
    void keepsAskingLoneMasterWhileItsFirstReplicaJoins() {
        join(1);
        answer(SEED, "0");
        assertThat(master()).contains(SEED);

        join(2);
        answer(SEED, "0");
        assertThat(votes.toAsk()).containsOnly(SEED, address("ip-1"));

        answer(address("ip-1"), "1");
        assertThat(master()).contains(address("ip-0"));
    }

    @Test
    void stopsAskingNodeThatTheOthersHaveForgotten() {
        join(3);
        answer(SEED, "0");
        askAll();

        nodes.remove("2");
        answer(SEED, "0");
        answer(address("ip-0"), "0");
        answer(address("ip-1"), "1");

        assertThat(votes.toAsk()).containsOnly(address("ip-0"), address("ip-1"));
        assertThat(votes.silentIds()).isEmpty();
    }

    @Test
    void keepsFailedNodesInTheCount() {
        join(4);
        answer(SEED, "0");
        askAll();

        now += MAX_AGE.toNanos();
        answer(address("ip-0"), "0");
        answer(address("ip-1"), "1");

        assertThat(master()).isEmpty();
        assertThat(votes.size()).isEqualTo(4);
        assertThat(votes.silentIds()).containsExactly("2", "3");
    }

    /** Each count reads all answers, so a limit on the counts in a round makes the work linear. */
    @ParameterizedTest
    @ValueSource(ints = {6, 90, 250})
    void mergesOnlyOnChangeAndCountsAFewTimesInEachRound(int size) {
        join(size);
        answer(SEED, "0");
        askAll();
        askAll();
        long merges = votes.merges();
        assertThat(merges).as("merges during discovery").isLessThan(50);

        counts = 0;
        askAll();
        askAll();

        assertThat(votes.merges()).isEqualTo(merges);
        assertThat(counts).isBetween(2 * 4, 2 * 8);
        assertThat(master()).contains(address("ip-0"));
        owner = "1";
        assertThat(votes.answered(address("ip-1"), view("1"), now))
                .as("a fail-over is counted at once")
                .isTrue();
    }

    private void join(int size) {
        for (int id = 0; id < size; id++) {
            nodes.put("" + id, List.of(address("ip-" + id)));
        }
    }

    private void askAll() {
        now += MAX_AGE.toNanos() / 8;
        nodes.forEach((id, addresses) -> answer(addresses.get(0), id));
    }

    private void answer(NodeAddress address, String id) {
        if (votes.answered(address, view(id), now)) {
            votes.update(now);
            counts++;
        }
    }

    private ClusterView view(String id) {
        return new ClusterView(id, Map.copyOf(nodes), Map.of(ClusterCell.FIRST, new ClusterView.Owner(owner, "1")));
    }

    private Optional<NodeAddress> master() {
        return WitnessReport.majority(votes.reports(ClusterCell.FIRST))
                .map(report -> report.master().address());
    }

    private static NodeAddress address(String host) {
        return new NodeAddress(host, 1, false);
    }
}
