// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static io.camelredlock.jedis.simulation.FailoverScene.LEADERSHIP;
import static io.camelredlock.jedis.simulation.FailoverScene.MAX_TTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelGroup;
import io.camelredlock.core.model.ModelGroup.Kind;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.simulation.FailoverScene.Contender;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Directed schedules for leaders under the roll call (S-P). The referee checks every event.
 *
 * <p>Most have one shape. The leader is cut off right after an extension, so its key on the old master expires 4 s
 * later. Then the replica is promoted, and the leader moves there. A rival follows, or stays on the old master.
 */
@ExtendWith(MutedLog.class)
class KeptTermTest {

    /** Longer than any wait in these schedules. */
    private static final long LONG = 40_000;

    private FailoverScene scene = new FailoverScene(Kind.SENTINEL, 1);
    private Contender leader = scene.join(Takeover.ROLL_CALL);
    private long term;

    private void lead(Kind kind) {
        scene = new FailoverScene(kind, 1);
        leader = join().compete();
        scene.pass(100);
        term = leader.term();
        assertThat(term).isPositive();
    }

    private Contender join() {
        return scene.join(Takeover.ROLL_CALL);
    }

    private void cutLeaderOff() {
        scene.pass(500);
        while (scene.server().timeLeft(LEADERSHIP).orElseThrow().toMillis() < MAX_TTL.toMillis() - 10) {
            leader.checkMaster(); // An older mandate would shorten the lease.
            scene.pass(5);
        }
        scene.group(0).demote();
        leader.link(0).down(true);
    }

    /** The rival has checked the old master just before, and no later check of it succeeds. */
    private void moveLeaderAwayFrom(Contender rival) {
        rival.checkMaster();
        rival.hearsOnly();
        moveLeader();
    }

    private void moveLeader() {
        scene.failOver(0);
        leader.checkMaster();
    }

    private void assertTermLasts() {
        scene.pass(LONG);
        assertThat(leader.term()).isEqualTo(term);
    }

    @ParameterizedTest
    @CsvSource({"SENTINEL, true", "SENTINEL, false", "ADDRESS, true", "ADDRESS, false", "ADDRESS_BY_DEFAULT, false"})
    void termOutlastsAFailOverThatTheRivalFollows(String kind, boolean replicaHasKey) {
        lead(Kind.valueOf(kind));
        Contender rival = join().compete();
        scene.pass(3_000);
        if (replicaHasKey) {
            scene.group(0).demote();
        }

        scene.failOver(0);
        scene.pass(1);
        List.of(rival, leader).forEach(Contender::checkMaster);

        assertTermLasts();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SENTINEL", "ADDRESS"})
    void rivalThatStaysOnTheOldMasterCostsTheTerm(String kind) {
        lead(Kind.valueOf(kind));
        Contender rival = join().compete();
        scene.pass(3_000);
        cutLeaderOff();
        scene.pass(2_000);

        moveLeaderAwayFrom(rival);

        scene.pass(LONG);
        assertThat(leader.term()).isGreaterThan(term);
    }

    /** The leader has not read the line of this rival, and so ends a roll call without it. */
    @ParameterizedTest
    @ValueSource(strings = {"SENTINEL", "ADDRESS"})
    void newcomerOnTheOldMasterNeedsACheckAfterItsWait(String kind) {
        lead(Kind.valueOf(kind));
        cutLeaderOff();
        scene.pass(2_000);

        moveLeaderAwayFrom(arrived(join()));

        assertTermLasts();
    }

    /** The old master keeps another replica, so that only the lag protects. */
    @Test
    void newcomerOutwaitsAStaleAddress() {
        lead(Kind.ADDRESS);
        scene.group(0).addSpareReplica();
        scene.group(0).noticeLossAfter(Duration.ofDays(1));
        cutLeaderOff();
        arrived(join()).link(0).route().delayAnswers(any -> ModelGroup.ADDRESS_LAG.toNanos());
        scene.pass(2_900);

        moveLeader();

        scene.pass(LONG);
        assertThat(leader.term()).isPositive();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oldMasterThatForgetsTheLeaderAdmitsNoRival(boolean isFlushed) {
        lead(Kind.SENTINEL);
        cutLeaderOff();
        if (isFlushed) {
            scene.server().flush();
        } else {
            scene.server().evict(LEADERSHIP, ModelServer.KEY_AND_HASH);
            scene.server().evictRoll();
        }
        Contender rival = arrived(join());
        scene.pass(2_000);

        moveLeaderAwayFrom(rival);

        assertTermLasts();
    }

    @Test
    void shortClockStepDelaysNoOrderlyChange() {
        lead(Kind.ADDRESS);
        Contender next = join().compete();
        scene.pass(100);
        scene.server().stepClock(Duration.ofMillis(500));
        scene.pass(1_500);

        leader.election().stop(CompletableFuture.completedFuture(null));

        scene.pass(100);
        assertThat(next.term()).isGreaterThan(term);
    }

    @Test
    void termEndsIfTheLeaderComesLate() {
        lead(Kind.SENTINEL);
        cutLeaderOff();
        scene.pass(3_500);

        moveLeader();

        scene.pass(LONG);
        assertThat(leader.term()).isGreaterThan(term);
    }

    @Test
    void keptTermRaisesACounterThatMissedItsMinting() {
        lead(Kind.SENTINEL);
        leader.kill();
        leader = join().compete();
        leader.link(0).refuse(command -> {
            if (command.verb() == Verb.MINT) {
                scene.group(0).demote(); // The replica gets the key, but not its counter.
            }
            return false;
        });
        scene.pass(LONG);
        term = leader.term();
        assertThat(scene.group(0).standby().data().counter(LEADERSHIP)).isLessThan(term);

        moveLeader();

        assertTermLasts();
        assertThat(scene.server().isHeldBy(leader.election().memberId(), LEADERSHIP, term))
                .isTrue();
    }

    @Test
    void termEndsBesideAMemberThatComparesNoModes() {
        lead(Kind.SENTINEL);
        assertThat(leader.engine().failoverObstacle()).isEmpty();
        Contender rival = scene.joinWithoutComparingModes().compete();
        scene.group(0).traces(scene.server()).noteMode("guarded", Duration.ofMinutes(1));
        scene.pass(3_100);
        assertThat(leader.engine().failoverObstacle().orElseThrow()).contains("takeover=guarded");
        cutLeaderOff();
        scene.pass(3_000);

        moveLeaderAwayFrom(rival);

        scene.pass(2_000);
        assertThat(leader.term()).isZero();
        assertThat(rival.term()).isGreaterThan(term);
    }

    /** A limit that the manual states. It also shows that these schedules can have two leaders. */
    @Test
    void memberOfAnotherModeThatStartsDuringTheFailOverCanLeadToo() {
        lead(Kind.SENTINEL);
        cutLeaderOff();
        scene.pass(2_000);

        moveLeaderAwayFrom(arrived(scene.join(Takeover.GUARDED)));

        assertThatThrownBy(this::assertTermLasts).hasMessageContaining("two hold at once");
    }

    private Contender arrived(Contender member) {
        member.compete();
        scene.pass(10);
        return member;
    }

    /** The rival has used the old master until lately, so nothing marks the return. */
    @Test
    void newcomerOutwaitsTheLeaderWhenTheAddressReturns() {
        lead(Kind.ADDRESS);
        cutLeaderOff();
        Contender rival = arrived(join());
        scene.pass(2_000);
        moveLeaderAwayFrom(rival);
        scene.pass(5_500);
        assertThat(leader.term()).isEqualTo(term);

        leader.checkMaster();
        leader.hearsOnly();
        scene.failOver(0);
        rival.link(0).route().delayAnswers(any -> 0);

        scene.pass(15_000);
        assertThat(rival.isAdmitted()).isFalse();
        scene.pass(LONG);
        assertThat(rival.term()).isGreaterThan(term);
    }

    @Test
    void successorOfADeadLeaderWaitsOnlyForItsKey() {
        lead(Kind.ADDRESS);
        Contender next = join().compete();
        Contender observer = observer();
        scene.pass(3_000);
        cutLeaderOff();
        leader.kill();

        scene.pass(MAX_TTL.toMillis() + 500);

        assertThat(next.term()).isGreaterThan(term);
        scene.pass(MAX_TTL.toMillis());
        assertThat(observer.heardOf()).endsWith(next.election().memberId());
    }

    /** No leader is in doubt, so its successor need not spoil a roll call (S-J5). */
    @Test
    void successorOfADeadLeaderKeepsItsTermThroughARestart() {
        lead(Kind.NEVER_MOVES);
        Contender next = join().compete();
        scene.pass(3_000);
        cutLeaderOff();
        leader.kill();
        scene.pass(MAX_TTL.toMillis() + 1_300);
        leader = next;
        term = next.term();
        assertThat(term).isPositive();

        scene.server().forget();

        scene.pass(1_100);
        assertThat(next.isAdmitted()).isTrue();
        assertTermLasts();
    }

    @Test
    void termThatEndedLongAgoDelaysNoLeader() {
        lead(Kind.ADDRESS);
        leader.kill();
        scene.pass(LONG);
        Contender next = join().compete();
        scene.pass(100);
        assertThat(next.term()).isGreaterThan(term);
    }

    private Contender observer() {
        Contender observer = join();
        observer.election().disable(CompletableFuture.completedFuture(null));
        scene.pass(100);
        return observer;
    }

    @Test
    void followerNamesAKeptLeaderThroughoutTheFailOver() {
        lead(Kind.SENTINEL);
        Contender observer = observer();
        cutLeaderOff();

        moveLeader();

        for (int look = 0; look < 100; look++) {
            scene.pass(100);
            assertThat(observer.election().leader()).contains(leader.election().memberId());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SENTINEL", "ADDRESS", "NEVER_MOVES"})
    void normalOperationSendsTheSameCommandsAsGuardedBesideTheCalls(String kind) {
        assertThat(commands(Kind.valueOf(kind), Takeover.ROLL_CALL))
                .isEqualTo(commands(Kind.valueOf(kind), Takeover.GUARDED));
    }

    private static List<Long> commands(Kind kind, Takeover takeover) {
        FailoverScene calm = new FailoverScene(kind, 1);
        Contender first = calm.join(takeover);
        Contender second = calm.join(takeover);
        calm.pass(3_000);
        first.compete().acquire(MAX_TTL);
        calm.pass(100);
        second.compete();
        calm.pass(LONG);
        first.election().stop(CompletableFuture.completedFuture(null));
        calm.pass(100);
        assertThat(second.term()).isPositive();
        return Stream.of(Verb.values())
                .filter(verb -> verb != Verb.ROLL)
                .map(calm.server()::count)
                .toList();
    }
}
