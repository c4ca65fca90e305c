// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that try a free lock once at the same moment: one of them must get it (S-A5, S-A6). */
class SingleAttemptTest {

    private static final Duration NODE_TIMEOUT = Duration.ofMillis(500);
    private static final Duration SOON = NODE_TIMEOUT.multipliedBy(5);

    private final ModelCluster cluster = new ModelCluster(3);

    private Member member(String id) {
        return cluster.member(id, RedlockOptions.builder());
    }

    private static CompletableFuture<Optional<Lease>> tryOnce(Member member, String name) {
        return member.redlock().acquireAsync(member.redlock().request(name).timeout(Duration.ZERO));
    }

    private long asked(Verb verb) {
        return cluster.servers().get(0).count(verb);
    }

    @Tag("thorough")
    @ParameterizedTest(name = "{0} members, the third node is {1}, timeout {2} ms")
    @CsvSource({"3, up, 0", "8, up, 0", "2, down, 0", "8, down, 0", "2, silent, 0", "8, silent, 0", "3, down, 3"})
    void noTickIsLost(int count, String third, long timeoutMillis) {
        Random random = new Random(1);
        List<Member> members =
                IntStream.range(0, count).mapToObj(i -> member("m" + i)).toList();
        for (Member member : members) {
            member.links().forEach(link -> link.delay(() -> 100_000 + random.nextLong(1_000_000)));
            member.link(2).down(third.equals("down"));
            member.link(2).loseReplies(third.equals("silent"));
        }
        int ticks = 500;

        for (int tick = 0; tick < ticks; tick++) {
            LeaseRequest request =
                    members.get(0).redlock().request("tick-" + tick).timeout(Duration.ofMillis(timeoutMillis));
            List<CompletableFuture<Optional<Lease>>> attempts = members.stream()
                    .map(member -> member.redlock().acquireAsync(request))
                    .toList();
            cluster.pass(SOON);

            assertThat(attempts).allMatch(CompletableFuture::isDone);
            assertThat(attempts)
                    .as("tick %s", tick)
                    .filteredOn(attempt -> attempt.join().isPresent())
                    .hasSize(1);
        }
        assertThat(asked(Verb.ACQUIRE))
                .as("attempts, with those after split votes")
                .isGreaterThan((long) ticks * count);
    }

    @Test
    void aLockThatAQuorumRefusesCostsOneRound() {
        assertThat(cluster.tryAcquire(member("a"), "orders")).isPresent();
        cluster.pass(Duration.ofMillis(1));
        cluster.servers().get(0).delete(Resource.lock("orders"));

        assertThat(cluster.tryAcquire(member("b"), "orders")).isEmpty();
        assertThat(asked(Verb.ACQUIRE)).isEqualTo(2);
    }

    @Test
    void aNodeThatWasSilentDecidesAVoteOnceItAnswersAgain() {
        Member member = member("a");
        member.link(2).freeze();
        assertThat(cluster.tryAcquire(member, "other")).isPresent();
        cluster.pass(SOON);
        member.link(2).thaw();
        member.link(2).delay(Duration.ofMillis(20));
        cluster.servers().get(0).takeBy("x", Resource.lock("orders"), Duration.ofSeconds(10));

        assertThat(cluster.tryAcquire(member, "orders")).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"0, 1000", "5000, 5000"})
    void aLastingSplitEndsAfterTwoNodeTimeoutsOrTheTimeout(long timeoutMillis, long atMostMillis) {
        cluster.servers().get(0).takeBy("x", Resource.lock("orders"), Duration.ofSeconds(10));
        cluster.servers().get(1).takeBy("y", Resource.lock("orders"), Duration.ofSeconds(10));
        Redlock redlock = member("a").redlock();
        LeaseRequest request = redlock.request("orders").timeout(Duration.ofMillis(timeoutMillis));

        assertThat(cluster.await(redlock.acquireAsync(request), Duration.ofMillis(atMostMillis + 2)))
                .isEmpty();

        assertThat(asked(Verb.ACQUIRE)).isBetween(3L, 50L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatWouldHaveToWaitLeavesTheLockToTheOthers(boolean hasSampledSince) {
        Member paused = member("paused");
        Member other = member("other");
        cluster.pass(Duration.ofSeconds(3));
        assertThat(cluster.tryAcquire(other, "tick")).isPresent(); // It expires unreleased.
        cluster.pass(Duration.ofSeconds(10));
        paused.links().forEach(link -> link.down(true));
        cluster.pass(Duration.ofSeconds(7));
        paused.links().forEach(link -> link.down(false));
        cluster.pass(Duration.ofSeconds(hasSampledSince ? 3 : 0));
        other.links().forEach(link -> link.delay(Duration.ofNanos(300_000)));

        CompletableFuture<Optional<Lease>> first = tryOnce(paused, "tick");
        CompletableFuture<Optional<Lease>> second = tryOnce(other, "tick");

        assertThat(cluster.awaitFailure(first)).isInstanceOf(TakeoverPendingException.class);
        assertThat(cluster.await(second)).isPresent();
        assertThat(asked(Verb.ACQUIRE)).as("only those of the other member").isEqualTo(2);
        assertThat(cluster.tryAcquire(paused, "tick"))
                .as("a held lock is reported as held")
                .isEmpty();
    }

    @Test
    void aWaiterWakesWhenAnAttemptWhoseRepliesWereLostRemovesItsKeys() {
        Member unlucky = member("unlucky");
        Member waiter = member("waiter");
        unlucky.links().forEach(link -> link.loseReplies(true));
        CompletableFuture<Optional<Lease>> attempt = tryOnce(unlucky, "orders");
        cluster.pass(Duration.ofMillis(100));
        assertThat(cluster.holders("orders")).isEqualTo(3);

        CompletableFuture<Optional<Lease>> waiting =
                waiter.redlock().acquireAsync(waiter.redlock().request("orders"));

        assertThat(cluster.awaitFailure(attempt)).isInstanceOf(QuorumUnreachableException.class);
        assertThat(cluster.await(waiting, Duration.ofMillis(10))).isPresent();
    }
}
