// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which attempts a member delays after an outage of its own (S-A9), in virtual time. */
@ExtendWith(MutedLog.class)
class CandidateDelayTest {

    private static final Resource LEADERSHIP = Resource.leadership("orders");
    private static final long PROMPT_MILLIS = 50;

    private ModelCluster cluster = new ModelCluster(1);

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aFarFollowerTakesOverFromALeaderThatReturns(int nodes) {
        cluster = new ModelCluster(nodes);
        Member near = member("near");
        Member far = member("far");
        far.links().forEach(link -> link.delay(Duration.ofMillis(10)));
        LeaderElection former = compete(near);
        millisUntil(former::isLeader);
        LeaderElection follower = compete(far);

        near.links().forEach(link -> link.down(true));
        long outage = millisUntil(() -> !former.isLeader());
        cluster.pass(Duration.ofMillis(200));
        near.links().forEach(link -> link.down(false));
        // A late release would spare this member its wait too (S-J3).
        near.links().forEach(link -> link.refuse(command -> command.verb() == Verb.RESUME));

        assertThat(outage + millisUntil(() -> former.isLeader() || follower.isLeader()))
                .isLessThan(10_000);
        assertThat(follower.isLeader()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"GUARDED, 500, 500", "GUARDED, 2000, 1000", "STRICT, 500, 0"})
    void theDelayIsOneNodeTimeoutUpToASecond(Takeover mode, long nodeTimeout, long delay) {
        cluster = new ModelCluster(1, mode);
        Member member = cluster.member("a", RedlockOptions.builder().nodeTimeout(Duration.ofMillis(nodeTimeout)));
        interrupt(member);

        assertThat(millisFromExpiryToAttempt(LEADERSHIP, () -> compete(member)))
                .isBetween(delay, delay + PROMPT_MILLIS);
    }

    @Test
    void aCandidateWhoseWaitEndsBeforeTheExpiryIsPrompt() {
        Member member = interrupt(member("a"));
        cluster.pass(member.redlock().takeoverDelay().orElseThrow().remaining().minusSeconds(2));

        assertThat(millisFromExpiryToAttempt(LEADERSHIP, () -> compete(member))).isLessThan(PROMPT_MILLIS);
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // The server shows the attempt.
    void aCallerOfALockIsPrompt() {
        Redlock engine = interrupt(member("a")).redlock();

        assertThat(millisFromExpiryToAttempt(
                        Resource.lock("order"), () -> engine.acquireAsync(engine.request("order"))))
                .isLessThan(PROMPT_MILLIS);
    }

    @Test
    void aFirstAttemptIsPrompt() {
        assertThat(millisUntil(compete(interrupt(member("a")))::isLeader)).isLessThan(PROMPT_MILLIS);
    }

    @Test
    void anAttemptAfterAReleaseIsPrompt() {
        LeaderElection leader = compete(member("a"));
        LeaderElection follower = compete(interrupt(member("b")));
        cluster.pass(Duration.ofSeconds(1));

        cluster.await(leader.stop(CompletableFuture.completedFuture(null)));

        assertThat(millisUntil(follower::isLeader)).isLessThan(PROMPT_MILLIS);
    }

    @Test
    void aLateCandidateKnowsTheLeaderAllTheTime() {
        LeaderElection leader = compete(member("a"));
        LeaderElection follower = compete(interrupt(member("b")));
        millisUntil(() -> follower.leader().isPresent());

        for (int millis = 0; millis < 25_000; millis++) {
            assertThat(follower.leader()).contains(leader.memberId());
            cluster.pass(Duration.ofMillis(1));
        }
    }

    private Member member(String id) {
        cluster.servers().forEach(server -> server.longest(RedlockOptions.LONGEST_MIXED_TTL));
        Member member = cluster.member(id, RedlockOptions.builder());
        cluster.pass(Duration.ofSeconds(30));
        return member;
    }

    /** Cuts the member off for so long that it would have to wait for an expired key. */
    private Member interrupt(Member member) {
        cluster.pass(Duration.ofSeconds(30));
        member.links().forEach(link -> link.down(true));
        cluster.pass(Duration.ofSeconds(8));
        member.links().forEach(link -> link.down(false));
        cluster.pass(Duration.ofSeconds(3));
        assertThat(member.redlock().takeoverDelay()).isPresent();
        return member;
    }

    private static LeaderElection compete(Member member) {
        LeaderElection election = member.redlock().election("orders", new ElectionListener() {});
        election.start();
        return election;
    }

    private long millisFromExpiryToAttempt(Resource resource, Runnable ask) {
        ModelServer server = cluster.servers().get(0);
        server.takeBy("crashed", resource, Duration.ofSeconds(3));
        ask.run();
        millisUntil(() -> !server.isHeld(resource));
        return millisUntil(() -> server.isHeld(resource));
    }

    private long millisUntil(BooleanSupplier event) {
        long millis = 0;
        while (!event.getAsBoolean()) {
            assertThat(++millis).as("milliseconds without the event").isLessThan(60_000);
            cluster.pass(Duration.ofMillis(1));
        }
        return millis;
    }
}
