// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A cancelled caller keeps its place in line until its attempt ends, and that costs no later caller the lock (S-A6).
 */
class CancelledAttemptTest {

    private static final Resource ORDERS = Resource.lock("orders");
    private static final Duration MOMENT = Duration.ofMillis(10);
    private static final Duration LONG = Duration.ofMinutes(1);

    /** Three node timeouts, and far less than the ttl. */
    private static final Duration SOON = Duration.ofMillis(1_500);

    /** What the attempt of the caller that leaves is doing. */
    enum Attempt {
        ABOUT_TO_WIN,
        WAITING_FOR_THE_HUNG_NODE
    }

    private final ModelCluster cluster = new ModelCluster(3);
    private final Member a = cluster.member("a", RedlockOptions.builder());

    @ParameterizedTest
    @ValueSource(strings = {"orders", "orders,stock"})
    void twoCancelledCallersDoNotPassForAHolder(String names) {
        Member b = cluster.member("b", RedlockOptions.builder());
        a.link(2).delay(Duration.ofMillis(200));
        cluster.servers().get(1).takeBy("x", ORDERS, LONG);
        cluster.servers().get(2).takeBy("y", ORDERS, LONG);
        CompletableFuture<?> first = acquire(a, LONG, names.split(","));
        CompletableFuture<?> second = acquire(a, LONG, names.split(","));
        cluster.pass(MOMENT);
        cluster.servers().get(1).deleteAll(ORDERS); // A rival undoes a failed attempt without a notification.

        first.cancel(true);
        cluster.pass(MOMENT);
        CompletableFuture<Optional<Lease>> waiter = acquire(b, LONG, "orders");
        cluster.pass(MOMENT.multipliedBy(5));
        second.cancel(true);
        cluster.pass(Duration.ofMillis(200));
        cluster.servers().get(2).deleteAll(ORDERS);

        assertThat(cluster.await(waiter, SOON)).isPresent();
    }

    @Test
    void theNextInLineBeginsWhenTheCancelledAttemptHasEnded() {
        CompletableFuture<?> first = beginBesideHungNode(Attempt.WAITING_FOR_THE_HUNG_NODE);
        CompletableFuture<Optional<Lease>> second = acquire(a, LONG, "orders");

        first.cancel(true);
        cluster.pass(MOMENT);

        assertThat(cluster.servers().get(0).count(Verb.ACQUIRE)).isOne();
        assertThat(cluster.await(second, SOON)).isPresent();
    }

    static Stream<Arguments> shortTimeouts() {
        return Stream.of(Attempt.values())
                .flatMap(attempt -> Stream.of(0, 1, 50, 490, 600)
                        .flatMap(millis -> Stream.of(true, false).map(how -> Arguments.of(attempt, millis, how))));
    }

    @ParameterizedTest(name = "{0}, then a timeout of {1} ms; cancelled: {2}")
    @MethodSource("shortTimeouts")
    void aShortTimeoutGetsTheLockBesideAHungNode(Attempt attempt, int timeoutMillis, boolean isCancelled) {
        CompletableFuture<?> first = beginBesideHungNode(attempt);

        assertThat(isCancelled ? first.cancel(true) : first.completeExceptionally(new TimeoutException()))
                .isTrue();

        assertThat(cluster.await(acquire(a, Duration.ofMillis(timeoutMillis), "orders"), SOON))
                .isPresent();
    }

    @Test
    void aSingleAttemptOutlastsACancelledOneThatWins() {
        acquire(a, LONG, "orders").cancel(true);

        assertThat(cluster.tryAcquire(a, "orders")).isPresent();
    }

    @Test
    void aSingleAttemptBehindACancelledOneStillCostsOneRoundIfAnotherMemberHolds() {
        cluster.servers().forEach(server -> server.takeBy("x", ORDERS, LONG));
        acquire(a, LONG, "orders").cancel(true);

        assertThat(cluster.tryAcquire(a, "orders")).isEmpty();
        assertThat(cluster.servers().get(0).count(Verb.ACQUIRE)).isEqualTo(2);
    }

    @Test
    void laterSingleAttemptsCostOneRoundAgain() {
        acquire(a, LONG, "orders").cancel(true);
        cluster.pass(MOMENT);
        assertThat(cluster.tryAcquire(a, "orders")).isPresent();

        assertThat(cluster.tryAcquire(a, "orders")).isEmpty();
        assertThat(cluster.servers().get(0).count(Verb.ACQUIRE)).isEqualTo(3);
    }

    private CompletableFuture<?> beginBesideHungNode(Attempt attempt) {
        a.link(2).freeze();
        if (attempt == Attempt.ABOUT_TO_WIN) {
            return acquire(a, LONG, "orders");
        }
        cluster.servers().get(1).takeBy("x", ORDERS, LONG);
        CompletableFuture<?> first = acquire(a, LONG, "orders");
        cluster.pass(MOMENT);
        cluster.servers().get(1).deleteAll(ORDERS);
        return first;
    }

    private static CompletableFuture<Optional<Lease>> acquire(Member member, Duration timeout, String... names) {
        return member.redlock().acquireAsync(member.redlock().request(names).timeout(timeout));
    }
}
