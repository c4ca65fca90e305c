// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every acquisition ends in time and blocks no later caller. */
@Tag("thorough")
class AcquisitionEndTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final ModelCluster cluster = new ModelCluster(3);
    private final Member member = cluster.member("a");

    private CompletableFuture<Optional<Lease>> acquire(Duration timeout) {
        return member.redlock().acquireAsync(member.redlock().request("orders").timeout(timeout));
    }

    @Test
    void aHugeTimeoutDoesNotOverflow() {
        assertThat(cluster.await(acquire(Duration.ofSeconds(Long.MAX_VALUE)))).isPresent();
    }

    @Test
    void endingTheFutureEndsTheAcquisition() {
        Member other = cluster.member("b");
        Lease held = cluster.tryAcquire(other, "orders").orElseThrow();
        CompletableFuture<Optional<Lease>> waiting = acquire(Duration.ofMinutes(5));
        cluster.pass(Duration.ofMillis(100));

        waiting.completeExceptionally(new TimeoutException("as orTimeout does"));
        cluster.pass(Duration.ofMillis(100));

        assertThat(member.redlock().waiters()).isZero();
        cluster.await(held.releaseAsync());
        cluster.pass(SECOND);
        assertThat(cluster.holders("orders")).isZero();
    }

    @Test
    void aCrowdWhoseTimeIsUpDuringAnOutageEnds() {
        member.links().forEach(link -> link.down(true));
        List<CompletableFuture<Optional<Lease>>> crowd =
                Stream.generate(() -> acquire(SECOND)).limit(5_000).toList();

        cluster.pass(SECOND.multipliedBy(2));

        assertThat(crowd).allMatch(CompletableFuture::isDone);
        member.links().forEach(link -> link.down(false));
        cluster.pass(SECOND);
        assertThat(cluster.await(acquire(SECOND))).isPresent();
    }

    /** A round trip of 400 ms and a node timeout of 500 ms leave no time for a clock recheck. */
    @Test
    void nodesThatAreFarAwayDoNotStretchTheTimeout() {
        Member far = cluster.member("far", RedlockOptions.builder().ttl(Duration.ofSeconds(10)));
        far.links().forEach(link -> link.delay(Duration.ofMillis(200)));
        LeaseRequest request = far.redlock().request("orders").timeout(Duration.ofMillis(100));

        CompletableFuture<Optional<Lease>> attempt = far.redlock().acquireAsync(request);
        cluster.pass(Duration.ofMillis(501));

        assertThat(attempt).isDone();
    }

    @Test
    void aLateQuorumIsReported() {
        CompletableFuture<Optional<Lease>> attempt = acquire(Duration.ZERO);
        cluster.pass(Duration.ofNanos(300_000)); // all nodes have granted before the pause
        cluster.time().pause(Duration.ofSeconds(3));

        assertThat(cluster.awaitFailure(attempt))
                .isInstanceOf(QuorumUnreachableException.class)
                .hasMessageContaining("too late");
    }

    /**
     * In {@code strict} a single attempt fails although a quorum grants it. Waiters must not wait for its keys to
     * expire.
     */
    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // The test checks only the effect on the nodes.
    void aFailedQuorumWakesItsWaiters() {
        ModelCluster strict = new ModelCluster(3, Takeover.STRICT);
        Member waiter = strict.member("waiter");
        Member other = strict.member("other");
        Duration takeover = waiter.redlock().options().longestHold();
        Lease held = strict.await(
                        waiter.redlock().acquireAsync(waiter.redlock().request("orders")), takeover.plus(SECOND))
                .orElseThrow();
        CompletableFuture<Optional<Lease>> next =
                waiter.redlock().acquireAsync(waiter.redlock().request("orders"));
        strict.pass(SECOND);

        held.releaseAsync();
        for (int i = 0; i < 10; i++) {
            other.redlock()
                    .acquireAsync(other.redlock().request("orders").timeout(Duration.ZERO))
                    .handle((lease, pending) -> pending);
            strict.pass(Duration.ofMillis(1));
        }

        assertThat(strict.await(next, takeover.plus(SECOND))).isPresent();
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // The test checks only the effect on the nodes.
    void closingDoesNotReleaseAnAbandonedLease() {
        ModelCluster cluster = new ModelCluster(3);
        ModelCluster.Member a = cluster.member("a");
        LeaseRequest once = a.redlock().request("orders").timeout(Duration.ZERO);

        cluster.await(a.redlock().acquireAsync(once).thenAccept(lease -> {
            lease.orElseThrow().abandon();
            a.redlock().end();
        }));
        cluster.pass(Duration.ofMillis(100));

        assertThat(cluster.holders("orders")).as("nodes that keep the lock").isEqualTo(3);
    }
}
