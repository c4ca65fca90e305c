// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Holder;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.spi.Vote;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Results and exceptions include each node's vote. */
class ReportedVotesTest {

    private static final Duration TTL = Duration.ofSeconds(3);

    private final ModelCluster cluster = new ModelCluster(3);
    private final Member member = cluster.member("a");

    private Lease hold() {
        LeaseRequest request = member.redlock().request("orders").autoExtend(true);
        return cluster.await(member.redlock().acquireAsync(request)).orElseThrow();
    }

    private static void assertSaid(List<Vote> votes, Vote.Kind... kinds) {
        assertThat(votes).extracting(Vote::kind).contains(kinds);
        assertThat(votes).extracting(Vote::node).doesNotHaveDuplicates().hasSizeGreaterThanOrEqualTo(2);
    }

    @Test
    void aHolderHasVotes() {
        hold();

        Holder holder = cluster.await(cluster.member("b").redlock().inspectAsync("orders"))
                .orElseThrow();

        assertSaid(holder.votes(), Vote.Kind.HELD);
    }

    @Test
    void aLossHasVotes() {
        Lease lease = hold();
        cluster.pass(TTL);

        cluster.servers().forEach(ModelServer::forget);
        cluster.pass(TTL);

        assertSaid(lease.loss().orElseThrow().votes(), Vote.Kind.LOST);
    }

    @Test
    void aPendingTakeoverHasVotes() {
        hold();
        cluster.servers().forEach(ModelServer::forget);
        Member next = cluster.member("b");
        LeaseRequest request = next.redlock().request("orders").timeout(Duration.ZERO);

        Throwable pending = cluster.awaitFailure(next.redlock().acquireAsync(request));

        assertThat(pending)
                .isInstanceOfSatisfying(
                        TakeoverPendingException.class, told -> assertSaid(told.votes(), Vote.Kind.GRANTED));
    }
}
