// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many attempts at the same time. */
class ContentionTest {

    private static final Duration TTL = Duration.ofSeconds(3);

    private final ModelCluster cluster = new ModelCluster(3);
    private final Member a = cluster.member("a");
    private final Member b = cluster.member("b");

    private static List<CompletableFuture<Optional<Lease>>> burst(Member member, Duration timeout) {
        return IntStream.range(0, 1_000)
                .mapToObj(lock -> member.redlock()
                        .acquireAsync(member.redlock()
                                .request("lock-" + lock)
                                .timeout(timeout)
                                .autoExtend(true)))
                .toList();
    }

    @Test
    void aBurstReachesTheNodesInPortions() {
        a.links().forEach(link -> link.delay(Duration.ofMillis(2)));
        List<CompletableFuture<Optional<Lease>>> all = burst(a, TTL);

        cluster.pass(Duration.ofMillis(3));
        assertThat(cluster.servers().get(0).count(Verb.ACQUIRE)).isBetween(1L, 256L);
        cluster.pass(Duration.ofMillis(100));
        assertThat(all).allMatch(lease -> lease.getNow(Optional.empty()).isPresent());
    }

    @Test
    void aThrottledCallerKeepsItsTimeout() {
        a.links().forEach(ModelNode::freeze);
        List<CompletableFuture<Optional<Lease>>> all = burst(a, Duration.ofMillis(100));

        cluster.pass(a.redlock().options().nodeTimeout().plusMillis(101));
        assertThat(all).allMatch(CompletableFuture::isCompletedExceptionally);
    }

    @Test
    void takeoverWaitsDoNotQueueBehindEachOther() {
        ModelCluster strict = new ModelCluster(1, Takeover.STRICT);
        List<CompletableFuture<Optional<Lease>>> all = burst(strict.member("a"), Duration.ofMinutes(1));

        strict.pass(TTL.plusMillis(200));
        assertThat(all).allMatch(lease -> lease.getNow(Optional.empty()).isPresent());
    }

    /**
     * Each attempt gets the third node. If it notified the waiters when it gives that back, the caller would use up its
     * retries.
     */
    @Test
    void aWaiterDoesNotWakeItselfWhileItsMemberHoldsABareQuorum() {
        Resource orders = Resource.lock("orders");
        Command ofRival = new Command(Verb.ACQUIRE, List.of(orders), List.of(new Token("rival")), 50, List.of(), "b");
        cluster.servers().get(2).execute(ofRival);
        assertThat(cluster.await(a.redlock().acquireAsync(a.redlock().request("orders")), TTL))
                .isPresent();
        cluster.pass(Duration.ofMillis(100));

        CompletableFuture<Optional<Lease>> waiter = a.redlock()
                .acquireAsync(a.redlock()
                        .request("orders")
                        .timeout(TTL.multipliedBy(2))
                        .retryCount(3));
        cluster.pass(TTL.dividedBy(2));

        assertThat(waiter).isNotDone();
        assertThat(cluster.servers().get(2).count(Verb.UNDO)).isPositive();
        assertThat(cluster.servers().get(2).count(Verb.RELEASE)).isZero();
    }

    @Test
    void aSlowNodeIsNotHealed() {
        a.link(2).delay(Duration.ofMillis(40));
        cluster.await(a.redlock().acquireAsync(a.redlock().request("orders").autoExtend(true)));
        cluster.pass(Duration.ofMillis(500));

        assertThat(cluster.holders("orders")).isEqualTo(3);
        assertThat(cluster.servers().get(2).heals()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneOfTwoAdoptersWinsATie(boolean frozen) {
        Lease given = cluster.tryAcquire(a, "orders").orElseThrow();
        cluster.pass(Duration.ofMillis(50));
        String handover = cluster.await(given.handoverAsync(TTL));
        for (Member member : List.of(a, b)) {
            if (frozen) {
                member.link(2).freeze();
            } else {
                member.link(2).down(true);
            }
        }
        a.link(1).delay(Duration.ofMillis(2));
        b.link(0).delay(Duration.ofMillis(2));

        List<CompletableFuture<Lease>> both = Stream.of(a, b)
                .map(member -> member.redlock().adoptAsync(handover, as -> as))
                .toList();
        cluster.pass(Duration.ofSeconds(1));

        assertThat(cluster.servers().get(0).count(Verb.ADOPT))
                .as("swaps, with those after the tie")
                .isGreaterThan(2);
        assertThat(both)
                .filteredOn(lease -> !lease.isCompletedExceptionally())
                .singleElement()
                .satisfies(winner -> {
                    assertThat(cluster.await(cluster.await(winner).verifyAsync())
                                    .isHeld())
                            .isTrue();
                    assertThat(winner.join().fencingToken()).isGreaterThan(given.fencingToken());
                });
    }

    /** Each adopter reaches another node first, and two refusals look as if a rival had won. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneOfThreeAdoptersWinsASplit(boolean grantArrivesLast) {
        Lease given = cluster.tryAcquire(a, "orders").orElseThrow();
        List<Member> adopters = List.of(a, b, cluster.member("c"));
        cluster.pass(Duration.ofMillis(50));
        String handover = cluster.await(given.handoverAsync(TTL));
        cluster.pass(Duration.ofMillis(50));
        List<CompletableFuture<Lease>> all = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            Member adopter = adopters.get(node);
            adopter.links().forEach(link -> link.delay(Duration.ofMillis(2)));
            adopter.link(node).delay(Duration.ofMillis(1));
            all.add(adopter.redlock().adoptAsync(handover, as -> as));
            adopter.link(node).delay(Duration.ofMillis(grantArrivesLast ? 5 : 1));
        }
        cluster.pass(Duration.ofMillis(3));
        assertThat(cluster.servers())
                .extracting(server -> server.lastHolder(Resource.lock("orders")))
                .doesNotHaveDuplicates();

        cluster.pass(Duration.ofSeconds(1));

        assertThat(all)
                .filteredOn(CompletableFuture::isCompletedExceptionally)
                .hasSize(2)
                .allSatisfy(
                        loser -> assertThat(cluster.awaitFailure(loser)).hasMessageContaining("adopted it already"));
        all.removeIf(CompletableFuture::isCompletedExceptionally);
        assertThat(cluster.await(cluster.await(all.get(0)).verifyAsync()).isHeld())
                .isTrue();
    }

    @Test
    void anAdopterWithAShorterMaxTtlUsesThat() {
        Redlock brief = cluster.member("c", RedlockOptions.builder().ttl(Duration.ofSeconds(2)))
                .redlock();
        String handover =
                cluster.await(cluster.tryAcquire(a, "orders").orElseThrow().handoverAsync(TTL));

        assertThat(cluster.await(brief.adoptAsync(handover, as -> as))
                        .remaining()
                        .toMillis())
                .isBetween(1_900L, 2_000L);
    }
}
