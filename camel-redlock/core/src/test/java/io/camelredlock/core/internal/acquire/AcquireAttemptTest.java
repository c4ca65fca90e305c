// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Faults between the first grant and the start of the lease. */
class AcquireAttemptTest {

    private static final Resource ORDERS = Resource.lock("orders");
    private static final Duration TTL = Duration.ofSeconds(3);
    private static final Duration WAIT = Duration.ofMillis(3032);

    private final ModelCluster cluster = new ModelCluster(3);
    private final OwnClocks clocks = new OwnClocks(cluster, Takeover.GUARDED, TTL);
    private final Member member = clocks.member();

    private CompletableFuture<Optional<Lease>> contend(Duration timeout) {
        return member.redlock().acquireAsync(member.redlock().request("orders").timeout(timeout));
    }

    /** A counter that the others do not have, far enough ahead for no clock to reach it soon. */
    private long setFirstCounterAhead() {
        long ahead = (cluster.time().wallMillis() + 60_000) * 1024;
        cluster.servers().get(0).setCounter(ORDERS, ahead);
        return ahead;
    }

    @Test
    void aTimerThatFiresEarlyEndsNoWait() {
        cluster.pass(Duration.ofSeconds(5));
        cluster.servers().forEach(ModelServer::forget);
        clocks.timersFireAfter(0.5);
        long start = cluster.time().nanos();

        assertThat(cluster.await(contend(Duration.ofSeconds(30)), Duration.ofSeconds(10)))
                .isPresent();

        assertThat(Duration.ofNanos(cluster.time().nanos() - start)).isGreaterThanOrEqualTo(WAIT);
    }

    @Test
    void onlyCountedNodesAreRaisedAfterTheWait() {
        cluster.servers().forEach(ModelServer::forget);
        member.link(2).delay(Duration.ofMillis(2)); // its replies arrive after the decision
        CompletableFuture<Optional<Lease>> attempt = contend(Duration.ofSeconds(30));
        cluster.pass(Duration.ofSeconds(1));
        long ahead = setFirstCounterAhead();
        ModelServer second = cluster.servers().get(1);
        long[] raises = {0};
        second.whenExecuted(() -> {
            boolean isRaise = second.count(Verb.MINT) == 1
                    && second.timeLeft(ORDERS).isPresent()
                    && second.isHeldBy(member.redlock().options().memberId(), ORDERS, ahead + 1);
            raises[0] += isRaise ? 1 : 0;
            member.link(1).loseReplies(isRaise);
        });

        long token = cluster.await(attempt, WAIT).orElseThrow().fencingToken();

        assertThat(raises[0]).as("answers that were lost").isPositive();
        assertThat(token).as("the second try").isEqualTo(ahead + 2);
    }

    @Test
    void aPauseDuringTheRaiseFailsTheAttempt() {
        cluster.pass(Duration.ofSeconds(5));
        setFirstCounterAhead();
        member.link(2).delay(Duration.ofMillis(2));
        cluster.servers().get(1).whenExecuted(() -> {
            if (cluster.servers().get(1).count(Verb.EXTEND) == 1) {
                clocks.pause(TTL);
            }
        });

        Throwable failure = cluster.await(
                contend(Duration.ZERO).handle((lease, refusal) -> {
                    assertThat(lease).as("a lease that is over").isNull();
                    return refusal;
                }),
                TTL.plusSeconds(1));

        assertThat(failure).hasMessageContaining("a quorum agreed, but too late");
        assertThat(cluster.servers().get(1).count(Verb.EXTEND)).isOne();
        cluster.pass(Duration.ofMillis(10));
        assertThat(cluster.holders("orders")).isZero();
    }

    @Test
    void aKeyThatVanishedShortlyBeforeItsEndIsWaitedFor() {
        Member holder = cluster.member("a");
        cluster.pass(Duration.ofSeconds(5));
        Lease held = cluster.tryAcquire(holder, "orders").orElseThrow();
        cluster.pass(TTL.minusMillis(500));
        cluster.servers().forEach(server -> server.delete(ORDERS));

        assertThat(held.isValid()).isTrue();
        assertThat(cluster.awaitFailure(contend(Duration.ZERO)))
                .isInstanceOf(TakeoverPendingException.class)
                .hasMessageContaining("the key of a lock vanished before its time");
    }
}
