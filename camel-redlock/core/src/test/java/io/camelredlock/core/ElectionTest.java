// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.spi.Metrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two members compete for leadership in virtual time. */
class ElectionTest {

    private static final Duration TTL = Duration.ofSeconds(3);
    private static final Resource ORDERS = Resource.leadership("orders");

    private final ModelCluster cluster = new ModelCluster(3);
    private final Candidate a = new Candidate("a");
    private final Candidate b = new Candidate("b");

    /** A member, its election and the events that it received. */
    private final class Candidate implements ElectionListener, Metrics {
        private final Member member;
        private final LeaderElection election;
        private final List<String> events = new ArrayList<>();
        private Runnable whileTheLeaseEnds = () -> {};

        Candidate(String id) {
            member = cluster.member(id, RedlockOptions.builder().ttl(TTL), this);
            election = member.redlock().election("orders", this);
        }

        void leave(boolean observes) {
            CompletionStage<?> drained = CompletableFuture.completedFuture(null);
            if (observes) {
                election.disable(drained);
            } else {
                election.stop(drained);
            }
        }

        @Override
        public void gained(LeaderElection election) {
            events.add("gained");
        }

        @Override
        public void lost(LeaderElection election, Loss loss) {
            events.add("lost " + loss.reason());
        }

        @Override
        public void lost(Loss.Reason reason) {
            whileTheLeaseEnds.run();
        }

        @Override
        public void leaderChanged(LeaderElection election, Optional<String> leader) {
            events.add("leader " + leader.map(id -> id.substring(0, 1)).orElse("none"));
        }
    }

    private long leaders() {
        return Stream.of(a, b).filter(each -> each.election.isLeader()).count();
    }

    private void startBoth() {
        a.election.start();
        cluster.pass(Duration.ofMillis(20));
        b.election.start();
        cluster.pass(Duration.ofMillis(20));
    }

    @Test
    void theFirstLeadsAndTheFollowerNamesIt() {
        startBoth();
        assertThat(a.election.isLeader()).isTrue();
        assertThat(b.election.isLeader()).isFalse();
        assertThat(a.election.leader()).contains(a.election.memberId());
        assertThat(b.election.leader()).contains(a.election.memberId());
        assertThat(b.events).containsExactly("leader a");
        assertThat(a.events).containsExactly("gained");
    }

    @Test
    void aHealthyLeaderKeepsItsTerm() {
        startBoth();
        long before = a.election.fencingToken().orElseThrow();

        cluster.pass(TTL.multipliedBy(100));
        assertThat(a.events).containsExactly("gained");
        assertThat(b.events).containsExactly("leader a");
        assertThat(a.election.fencingToken()).hasValue(before);
    }

    @Test
    void anOrderlyStopHandsOverWithinMilliseconds() {
        startBoth();

        cluster.await(a.election.stop(CompletableFuture.completedFuture(null)));
        cluster.pass(Duration.ofMillis(10));
        assertThat(a.election.isLeader()).isFalse();
        assertThat(b.election.isLeader()).isTrue();
        assertThat(a.events).as("events after the stop").containsExactly("gained");
    }

    @Test
    void aCheckpointEndsTheTermAndTheElectionGoesOn() {
        startBoth();
        a.member.redlock().beforeCheckpoint();
        assertThat(a.election.isLeader()).as("at once").isFalse();
        cluster.time().pause(TTL.multipliedBy(2));
        a.member.redlock().afterRestore();
        cluster.pass(TTL.multipliedBy(2)); // the pause left a gap in the clock samples

        assertThat(a.events).startsWith("gained", "lost EXPIRED");
        assertThat(leaders()).isEqualTo(1);
    }

    @Test
    void anotherStopWaitsForTheReleaseThatIsUnderWay() {
        startBoth();
        CompletionStage<Void> drained = CompletableFuture.completedFuture(null);

        CompletionStage<Void> first = a.election.stop(drained);
        CompletableFuture<Void> second = a.election.stop(drained).toCompletableFuture();

        assertThat(second).isNotDone();
        cluster.await(second);
        assertThat(first.toCompletableFuture()).isDone();
    }

    @Test
    void leadershipIsKeptUntilTheWorkHasDrained() {
        startBoth();
        CompletableFuture<Void> drained = new CompletableFuture<>();

        a.election.stop(drained);
        assertThat(a.election.isLeader()).as("at once").isFalse();
        cluster.pass(TTL.multipliedBy(3));
        assertThat(b.election.isLeader()).isFalse();
        drained.complete(null);
        cluster.pass(Duration.ofMillis(10));

        assertThat(b.election.isLeader()).isTrue();
    }

    @Test
    void startDuringTheDrainResumesTheSameTerm() {
        startBoth();
        long token = a.election.fencingToken().orElseThrow();
        CompletableFuture<Void> drained = new CompletableFuture<>();
        a.election.stop(drained);
        cluster.pass(TTL);

        a.election.start();
        drained.complete(null);
        cluster.pass(TTL);

        assertThat(a.election.isLeader()).isTrue();
        assertThat(a.election.fencingToken()).hasValue(token);
        assertThat(b.election.isLeader()).isFalse();
    }

    @Test
    void abandonedLeadershipIsNeitherExtendedNorReleased() {
        startBoth();

        a.election.abandon();
        cluster.pass(Duration.ofMillis(100));
        assertThat(cluster.servers().get(0).isHeld(ORDERS)).isTrue();
        cluster.pass(TTL);

        assertThat(b.election.isLeader()).isTrue();
        assertThat(a.election.isLeader()).isFalse();
    }

    @Test
    void aLeaderThatIsCutOffStepsDownBeforeItsKeysExpire() {
        startBoth();
        a.member.links().forEach(ModelNode::freeze);

        for (int i = 0; i < 4000; i++) {
            cluster.pass(Duration.ofMillis(1));
            assertThat(leaders()).as("after %s ms", i).isLessThanOrEqualTo(1);
            if (b.election.isLeader()) {
                break;
            }
        }

        assertThat(b.election.isLeader()).isTrue();
        assertThat(a.events).containsSubsequence("gained", "lost EXPIRED");
    }

    /** Another thread sees at once that the term is over, and may leave before the election has told its listener. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reportsALossAlthoughTheMemberLeavesWhileItsLeaseEnds(boolean observes) {
        startBoth();
        a.whileTheLeaseEnds = () -> a.leave(observes);

        a.member.links().forEach(ModelNode::freeze);
        cluster.pass(TTL);

        assertThat(a.events).filteredOn(event -> event.startsWith("lost")).containsExactly("lost EXPIRED");
    }

    @Test
    void aStopThatComesBeforeALateTimerKeepsTheLeaseUntilTheWorkHasDrained() {
        startBoth();

        cluster.time().pause(a.election.remaining().plusMillis(10));
        a.election.stop(new CompletableFuture<>());
        cluster.pass(TTL.multipliedBy(3));

        assertThat(b.election.isLeader()).isFalse();
        assertThat(a.events).containsExactly("gained");
    }

    @Test
    void theMarginLiesBetweenTheLastTickAndTheNextLeader() {
        startBoth();
        a.member.links().forEach(ModelNode::freeze);
        long end = 0;
        while (!b.election.isLeader()) {
            cluster.pass(Duration.ofMillis(1));
            end = a.election.isLeader() ? cluster.time().nanos() : end;
        }

        Duration gap = Duration.ofNanos(cluster.time().nanos() - end);

        assertThat(gap).isGreaterThanOrEqualTo(TTL.dividedBy(5));
    }

    @Test
    void theElectionSurvivesEveryOutage() {
        startBoth();

        for (int round = 0; round < 5; round++) {
            Stream.of(a, b).flatMap(each -> each.member.links().stream()).forEach(link -> link.down(true));
            cluster.servers().forEach(ModelServer::forget);
            cluster.pass(TTL.multipliedBy(2));
            assertThat(leaders()).isZero();
            Stream.of(a, b).flatMap(each -> each.member.links().stream()).forEach(link -> link.down(false));
            cluster.pass(TTL.plusMillis(500)); // the takeover wait

            assertThat(leaders()).isOne();
        }
        Candidate leader = a.election.isLeader() ? a : b;
        leader.election.stop(CompletableFuture.completedFuture(null));
        cluster.pass(Duration.ofMillis(50));
        assertThat(leaders()).isOne();
    }

    @Test
    void deletedKeysEndTheTermAtTheNextExtension() {
        startBoth();

        cluster.servers().forEach(server -> server.delete(ORDERS));
        cluster.pass(Duration.ofMillis(800));

        assertThat(a.events).containsSubsequence("gained", "lost TAKEN_OVER");
        cluster.pass(TTL.multipliedBy(2)); // the takeover wait
        assertThat(leaders()).isOne();
    }

    @Test
    void aDisabledMemberHandsOverAndObserves() {
        startBoth();

        cluster.await(a.election.disable(CompletableFuture.completedFuture(null)));
        cluster.pass(Duration.ofMillis(500));
        assertThat(b.election.isLeader()).isTrue();
        assertThat(a.election.leader()).contains(b.election.memberId());
        assertThat(a.events).containsExactly("gained", "lost RELEASED", "leader b");

        b.election.stop(CompletableFuture.completedFuture(null));
        cluster.pass(TTL);
        assertThat(a.election.isLeader()).isFalse();
        a.election.enable();
        cluster.pass(Duration.ofMillis(20));
        assertThat(a.election.isLeader()).isTrue();
    }

    @Test
    void nodesMayRestartEmptyInTurn() {
        startBoth();

        for (int i = 0; i < 60; i++) {
            cluster.servers().get(i % 3).forget();
            cluster.pass(TTL.dividedBy(2));
        }

        assertThat(a.events).containsExactly("gained");
    }
}
