// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One node's clock is wrong: the others decide, and its fencing tokens spread to nobody (S-F1). */
class WrongClockTest {

    private static final Duration TTL = Duration.ofSeconds(3);
    private static final Duration HALF_A_DAY = Duration.ofHours(12);

    private final ModelCluster cluster = new ModelCluster(3);

    private ModelServer server(int number) {
        return cluster.servers().get(number);
    }

    private void set(int node, Duration ahead) {
        server(node).stepClock(ahead);
        cluster.servers().forEach(server -> server.longest(TTL));
    }

    /** A member that has sampled all clocks. */
    private Member settled(String id) {
        Member member = cluster.member(id);
        cluster.pass(Duration.ofSeconds(10));
        return member;
    }

    private CompletableFuture<Optional<Lease>> contend(Member member, Duration timeout) {
        return member.redlock().acquireAsync(member.redlock().request("orders").timeout(timeout));
    }

    private long take(Member member) {
        Lease lease = cluster.tryAcquire(member, "orders").orElseThrow();
        cluster.await(lease.releaseAsync());
        return lease.fencingToken();
    }

    private void assertNear(long token, long wallMillis) {
        assertThat(token / 1024).isBetween(wallMillis - 1_000, wallMillis + 1_000);
    }

    @Test
    void tokensGrowAfterAWrongClockAndADataLoss() {
        set(0, HALF_A_DAY);
        Member a = settled("a");
        Member b = settled("b");
        a.link(2).delay(Duration.ofMillis(3)); // so that the first two would decide
        long before = take(a);
        cluster.pass(Duration.ofSeconds(5));
        server(1).forget();
        cluster.pass(Duration.ofSeconds(5));
        b.link(0).down(true);

        Lease next = cluster.await(contend(b, Duration.ofSeconds(20)), Duration.ofSeconds(20))
                .orElseThrow();

        assertThat(next.fencingToken()).isGreaterThan(before);
    }

    @ParameterizedTest
    @ValueSource(longs = {48, 12, -48})
    void everySingleAttemptSucceedsOnTheOtherTwo(long hours) {
        set(0, Duration.ofHours(hours));
        Member member = settled("a");
        member.link(1).delay(Duration.ofMillis(2));
        member.link(2).delay(Duration.ofMillis(2));

        for (int attempt = 0; attempt < 30; attempt++) {
            assertNear(take(member), cluster.time().wallMillis());
        }

        assertThat(server(0).count(Verb.ACQUIRE)).isZero();
        assertThat(member.redlock().hasQuorum()).isTrue();
        assertThat(member.redlock().nodes().get(0).isWell()).isFalse();
        assertThat(member.redlock().nodeConditions().get("node-1"))
                .contains("its clock is " + Math.abs(hours) * 3600)
                .contains(hours > 0 ? "ahead" : "behind");
    }

    @ParameterizedTest
    @EnumSource(Takeover.class)
    void keepsAWrongNodeClockOutOfTheFirstToken(Takeover takeover) {
        ModelCluster fresh = new ModelCluster(3, takeover);
        fresh.servers().forEach(server -> server.longest(TTL));
        fresh.servers().get(0).stepClock(HALF_A_DAY);
        Member member = fresh.member("a");
        member.link(2).delay(Duration.ofMillis(3));

        Lease lease = fresh.await(contend(member, Duration.ofSeconds(4)), Duration.ofSeconds(4))
                .orElseThrow();

        assertThat(fresh.servers().get(0).count(Verb.ACQUIRE))
                .as("asked before its clock was seen")
                .isOne();
        assertNear(lease.fencingToken(), fresh.time().wallMillis());
        fresh.await(lease.extendAsync(TTL));
        fresh.await(lease.releaseAsync());
        Lease next = fresh.await(contend(member, Duration.ofSeconds(4)), Duration.ofSeconds(4))
                .orElseThrow();
        assertNear(next.fencingToken(), fresh.time().wallMillis());
    }

    @Test
    void aWrongLocalClockConfirmsNoWrongNode() {
        set(0, Duration.ofMinutes(1));
        Member member = cluster.member("a", Duration.ofHours(1));
        member.link(2).delay(Duration.ofMillis(3)); // so that the first two would decide

        long token = cluster.await(contend(member, Duration.ofSeconds(4)), Duration.ofSeconds(4))
                .orElseThrow()
                .fencingToken();

        assertThat(server(0).count(Verb.ACQUIRE))
                .as("asked before its clock was seen")
                .isOne();
        assertNear(token, cluster.time().wallMillis());
    }

    @Test
    void aLeaseSurvivesAClockThatTurnsWrong() {
        Member member = settled("a");
        Lease lease = cluster.await(member.redlock()
                        .acquireAsync(member.redlock().request("orders").autoExtend(true)))
                .orElseThrow();
        cluster.pass(TTL);

        set(0, HALF_A_DAY);
        cluster.pass(TTL);
        member.link(2).down(true); // the lease now lives on the wrong clock and one other
        cluster.pass(TTL.multipliedBy(2));

        assertThat(lease.isValid()).isTrue();
        cluster.await(lease.releaseAsync());
        assertThat(cluster.holders("orders")).as("but for the one out of reach").isLessThanOrEqualTo(1);
        assertThat(server(0).isHeld(Resource.lock("orders"))).isFalse();
    }

    @ParameterizedTest
    @EnumSource(Takeover.class)
    void aNodeTakesPartAgainWhenItsClockIsRight(Takeover takeover) {
        ModelCluster corrected = new ModelCluster(3, takeover);
        corrected.servers().get(0).stepClock(HALF_A_DAY);
        Member member = corrected.member("a");
        corrected.pass(Duration.ofSeconds(10));
        corrected.servers().get(0).stepClock(HALF_A_DAY.negated());
        corrected.pass(Duration.ofSeconds(10));
        member.link(1).down(true);

        Lease lease = corrected
                .await(contend(member, Duration.ofSeconds(4)), Duration.ofSeconds(4))
                .orElseThrow();

        assertThat(lease.isValid()).isTrue();
        assertThat(member.redlock().nodeConditions()).containsEntry("node-1", "ok");
    }

    @Test
    void aMissingQuorumNamesTheWrongClock() {
        set(0, HALF_A_DAY);
        Member member = settled("a");
        member.link(1).down(true);

        assertThat(cluster.awaitFailure(contend(member, Duration.ZERO)))
                .isInstanceOf(QuorumUnreachableException.class)
                .hasMessageContaining("node-1: its clock is 43200.0 s ahead of the clocks of the other nodes");
        assertThat(member.redlock().hasQuorum()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void treatsNoClockAsWrongIfHalfDisagree(int nodes) {
        ModelCluster even = new ModelCluster(nodes);
        even.servers().subList(0, (nodes + 1) / 2).forEach(server -> server.stepClock(HALF_A_DAY));
        Member member = even.member("a");
        even.pass(Duration.ofSeconds(10));

        long first = even.tryAcquire(member, "one").orElseThrow().fencingToken();
        even.servers().get(nodes - 1).forget();
        even.pass(Duration.ofSeconds(10));
        long second = even.tryAcquire(member, "one").orElseThrow().fencingToken();

        assertThat(second).isGreaterThan(first);
    }

    @Test
    void aCounterThatAWrongClockLeftBehindIsStillRespected() {
        Member member = settled("a");
        long left = (cluster.time().wallMillis() + HALF_A_DAY.toMillis()) * 1024;
        cluster.servers().forEach(server -> server.setCounter(Resource.lock("orders"), left));

        assertThat(take(member)).isEqualTo(left + 1);
        assertNear(
                cluster.tryAcquire(member, "other").orElseThrow().fencingToken(),
                cluster.time().wallMillis());
    }

    @Test
    void withoutFencingAWrongClockIsIgnored() {
        server(0).stepClock(HALF_A_DAY);
        Member member = cluster.member("a", RedlockOptions.builder().ttl(TTL).fencing(false));
        cluster.pass(Duration.ofSeconds(10));
        member.link(1).down(true);

        assertThat(cluster.tryAcquire(member, "orders")).isPresent();
    }
}
