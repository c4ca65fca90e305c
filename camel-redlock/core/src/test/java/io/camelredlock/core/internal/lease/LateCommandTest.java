// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ForcedRelease;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Commands from a lost connection arrive after newer ones. */
class LateCommandTest {

    private static final Resource ORDERS = Resource.lock("orders");
    private static final Duration TTL = Duration.ofSeconds(4);
    private static final Duration LATE = Duration.ofMillis(900);

    private final ModelCluster cluster = new ModelCluster(3);
    private final Member a = member("a");
    private final Member b = member("b");
    private final Member operator = member("operator");

    private Member member(String id) {
        return cluster.member(id, RedlockOptions.builder().ttl(TTL).driftFactor(0.05));
    }

    @BeforeEach
    void getToKnowTheNodes() {
        cluster.pass(TTL.multipliedBy(2));
    }

    private Lease hold(Member member) {
        LeaseRequest request =
                member.redlock().request("orders").autoExtend(true).timeout(Duration.ZERO);
        return cluster.await(member.redlock().acquireAsync(request)).orElseThrow();
    }

    /** Lets the inspection pass, and delays the removal. */
    private CompletableFuture<ForcedRelease> forceSlowly(Duration delay) {
        CompletableFuture<ForcedRelease> release =
                operator.redlock().forceReleaseAsync(ORDERS).toCompletableFuture();
        while (cluster.servers().stream().anyMatch(server -> server.count(Verb.INSPECT) == 0)) {
            cluster.pass(Duration.ofNanos(50_000));
        }
        operator.links().forEach(link -> link.delay(delay));
        return release;
    }

    private long removals() {
        return cluster.servers().stream()
                .mapToLong(server -> server.count(Verb.FORCE))
                .sum();
    }

    @Test
    void aLateExtensionShortensNoKey() {
        a.link(2).down(true);
        LeaseRequest request = a.redlock().request("orders").timeout(Duration.ZERO);
        Lease lease = cluster.await(a.redlock().acquireAsync(request)).orElseThrow();
        ModelServer first = cluster.servers().get(0);

        a.link(0).delay(LATE);
        CompletableFuture<Duration> shorter =
                lease.extendAsync(Duration.ofMillis(1200)).toCompletableFuture();
        cluster.pass(Duration.ofMillis(1));
        a.link(0).down(true);
        a.link(0).forgetOrder();
        a.link(0).down(false);
        a.link(0).delay(Duration.ofNanos(200_000));
        cluster.pass(Duration.ofMillis(10));
        assertThat(shorter).isCompletedExceptionally();
        cluster.await(lease.extendAsync(TTL));
        long extensions = first.count(Verb.EXTEND);
        cluster.pass(LATE);

        assertThat(first.count(Verb.EXTEND)).as("the late one is executed").isEqualTo(extensions + 1);
        assertThat(first.timeLeft(ORDERS).orElseThrow()).isGreaterThan(TTL.minus(LATE.multipliedBy(2)));
        cluster.pass(Duration.ofMillis(1300));
        Optional<Lease> other = cluster.tryAcquire(b, "orders");
        assertThat(lease.isValid()).isTrue();
        assertThat(other).isEmpty();
    }

    @Test
    void aLateForcedReleaseSparesTheNextHolder() {
        Lease lease = hold(a);
        CompletableFuture<ForcedRelease> failed = forceSlowly(LATE);
        assertThat(cluster.awaitFailure(failed)).isInstanceOf(QuorumUnreachableException.class);
        cluster.await(lease.releaseAsync());
        Lease next = hold(b);
        assertThat(removals()).as("still under way").isZero();

        cluster.pass(TTL);

        assertThat(removals()).as("late").isEqualTo(3);
        assertThat(next.isValid()).isTrue();
        assertThat(cluster.holders("orders")).isEqualTo(3);
    }

    @Test
    void aForcedReleaseNamesTheHolderItSpared() {
        Lease lease = hold(a);
        CompletableFuture<ForcedRelease> release = forceSlowly(Duration.ofMillis(20));
        cluster.await(lease.releaseAsync());
        Lease next = hold(b);

        ForcedRelease done = cluster.await(release);

        assertThat(removals()).isEqualTo(3);
        assertThat(done.wasHeld()).isFalse();
        assertThat(done.votes())
                .hasSize(3)
                .allMatch(vote ->
                        vote.answer().holder().equals(b.redlock().options().memberId()));
        cluster.pass(TTL);
        assertThat(next.isValid()).isTrue();
    }
}
