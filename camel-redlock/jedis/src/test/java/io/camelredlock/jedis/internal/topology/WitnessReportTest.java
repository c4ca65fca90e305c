// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.jedis.internal.connection.NodeAddress;
import io.camelredlock.jedis.internal.script.HashSlot;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WitnessReportTest {

    private static final NodeAddress ASKED = new NodeAddress("seed", 1, true);
    private static final Master OLD = new Master(ASKED, "1");
    private static final Master NAMED_AGAIN = new Master(ASKED, "3");

    @Test
    void aMandateIsAsOldAsTheOldestAnswerItNeeds() {
        assertThat(majority(
                        new WitnessReport("a", OLD, 3, 10),
                        new WitnessReport("b", OLD, 3, 30),
                        new WitnessReport("c", OLD, 3, 20)))
                .map(WitnessReport::askedNanos)
                .contains(20L);
    }

    @Test
    void aMajorityNeedsDistinctWitnessesOneEpochAndTheLongestList() {
        WitnessReport first = new WitnessReport("a", OLD, 3, 10);

        assertThat(majority(first, new WitnessReport("a", OLD, 3, 20))).isEmpty();
        assertThat(majority(first, new WitnessReport("b", NAMED_AGAIN, 3, 20))).isEmpty();
        assertThat(majority(first, new WitnessReport("b", OLD, 4, 20))).isEmpty();
    }

    @Test
    void onlyHellosOfListedSentinelsCount() {
        SentinelView.Peer listed = new SentinelView.Peer("listed", ASKED, true);
        SentinelView.Peer heard = new SentinelView.Peer("heard", ASKED, true);
        SentinelView.Peer silent = new SentinelView.Peer("silent", ASKED, false);
        Function<List<SentinelView.Peer>, String> objection =
                peers -> new SentinelView(new WitnessReport("a", OLD, 3, 0), true, peers).objection(listed::equals);

        assertThat(objection.apply(List.of(listed, heard))).isEmpty();
        assertThat(Stream.of(List.of(listed), List.of(listed, silent), List.of(listed, heard, silent))
                        .map(objection))
                .allMatch(words -> words.contains("hello"));
    }

    @Test
    void readsClusterNodes() {
        ClusterView view = ClusterView.parse("""
        a :6379@16379 myself,master - 0 0 1 connected 0-5460 [8193-<-b]
        b 10.0.0.2:6379@16379,B.example,shard-id=7 master - 0 0 2 connected 8193 9000-9001
        c fd00::3:6380@16380, master,fail - 0 0 3 disconnected 10923-16383
        d :0@0 slave,noaddr a 0 0 1 disconnected
        e 10.0.0.5:6379@16379 handshake - 0 0 0 connected
        """, ASKED, 0);

        assertThat(view.reports().values())
                .allMatch(report -> report.witnesses() == 4)
                .map(report -> report.master().toString())
                .containsExactly("seed:1 (epoch 1)", "b.example:6379 (epoch 2)", "[fd00::3]:6380 (epoch 3)");
        assertThat(view.witnesses()).hasSize(2).allMatch(NodeAddress::tls);
        assertThat(Cell.values()).allMatch(cell -> HashSlot.of(cell.tag()) == cell.slot());
    }

    private static Optional<WitnessReport> majority(WitnessReport... reports) {
        return WitnessReport.majority(List.of(reports));
    }
}
