// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.AbortSignal;
import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.Holder;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Vote;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Inspecting and abandoning a lock. */
class InspectRoundTest {

    private static final Duration TTL = Duration.ofSeconds(3);

    private final ModelCluster cluster = new ModelCluster(3);
    private final Member a = cluster.member("a");
    private final Member b = cluster.member("b");

    @Test
    void aFreeLockIsHeldByNobody() {
        assertThat(cluster.await(b.redlock().inspectAsync("orders"))).isEmpty();
    }

    @Test
    void theHolderIsNamedAndStaysTheHolder() {
        Lease lease = cluster.tryAcquire(a, "orders").orElseThrow();
        cluster.pass(Duration.ofSeconds(1));

        Holder holder = cluster.await(b.redlock().inspectAsync("orders")).orElseThrow();

        assertThat(holder.memberId()).isEqualTo(a.redlock().options().memberId());
        assertThat(holder.remaining()).isBetween(Duration.ofMillis(1_900), Duration.ofSeconds(2));
        assertThat(lease.isValid()).isTrue();
    }

    @Test
    void aForeignKeyThatDoesNotExpireIsHeldForEver() {
        Vote brief = Votes.vote("one", Answer.held(new Answer.Present("", 1_000)));
        Vote endless = Votes.vote("two", Answer.held(new Answer.Present("", -1)));

        assertThat(InspectRound.remaining(List.of(brief, endless), "")).isEqualTo(LeaseRequest.FOREVER);
        assertThat(InspectRound.remaining(List.of(brief, brief), "")).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void anInspectionNeedsAQuorum() {
        b.link(0).down(true);
        b.link(1).down(true);

        assertThat(cluster.awaitFailure(b.redlock().inspectAsync("orders")))
                .isInstanceOf(QuorumUnreachableException.class);
    }

    @Test
    void anAbandonedLeaseBlocksUntilItExpires() {
        LeaseRequest request =
                a.redlock().request("orders").timeout(Duration.ZERO).autoExtend(true);
        Lease lease = cluster.await(a.redlock().acquireAsync(request)).orElseThrow();

        lease.abandon();

        assertThat(lease.isValid()).isFalse();
        assertThatThrownBy(AbortSignal.of(lease)::throwIfAborted)
                .isInstanceOf(LeaseLostException.class)
                .hasMessageContaining("abandoned");
        cluster.pass(TTL.minusMillis(100));
        assertThat(cluster.tryAcquire(b, "orders")).isEmpty();
        cluster.pass(Duration.ofMillis(200));
        assertThat(cluster.tryAcquire(b, "orders")).isPresent();
    }

    @Test
    void anInvalidRequestIsRefusedAtOnce() {
        LeaseRequest tooShort = a.redlock().request("orders").ttl(Duration.ofMillis(1));

        assertThatThrownBy(() -> a.redlock().check(tooShort)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void anObserverBlocksNoLocalWaiter() {
        LeaderElection observer = a.redlock().election("orders", new ElectionListener() {});
        observer.disable(CompletableFuture.completedStage(null));
        cluster.pass(Duration.ofSeconds(1));
        LeaderElection competes = a.redlock().election("orders", new ElectionListener() {});

        competes.start();
        cluster.pass(Duration.ofSeconds(1));

        assertThat(competes.isLeader()).isTrue();
        assertThat(observer.isLeader()).isFalse();
    }
}
