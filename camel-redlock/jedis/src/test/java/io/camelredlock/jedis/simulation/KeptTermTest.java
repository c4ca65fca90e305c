// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static io.camelredlock.jedis.simulation.FailoverScene.LEADERSHIP;
import static io.camelredlock.jedis.simulation.FailoverScene.MAX_TTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.TakeoverDelay;
import io.camelredlock.core.model.ModelGroup;
import io.camelredlock.core.model.ModelGroup.Kind;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.simulation.FailoverScene.Contender;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Directed schedules for leaders that keep their term (S-Y). The referee checks every event.
 *
 * <p>Most have one shape. The leader is cut off right after an extension, so its key on the old master expires 4 s
 * later. After 3 s the replica is promoted, and the leader moves there. A rival stays on the old master.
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

    /** The old master keeps another replica, so that S-Y5 does not hide a fault of S-Y1. */
    private void leadWithTwoReplicas(Kind kind) {
        lead(kind);
        scene.group(0).addSpareReplica();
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
    @ValueSource(strings = {"SENTINEL", "ADDRESS"})
    void rivalOnTheOldMasterNeedsACheckAfterItsWait(String kind) {
        leadWithTwoReplicas(Kind.valueOf(kind));
        Contender rival = join().compete();
        ModelServer old = scene.server();
        cutLeaderOff();
        scene.pass(3_000);

        moveLeaderAwayFrom(rival);

        assertTermLasts();
        assertThat(old.lastHolder(LEADERSHIP)).isNotEqualTo(leader.election().memberId());
    }

    @Test
    void rivalOutwaitsAStaleAddress() {
        leadWithTwoReplicas(Kind.ADDRESS);
        join().compete().link(0).route().delayAnswers(any -> ModelGroup.ADDRESS_LAG.toNanos());
        cutLeaderOff();
        scene.pass(3_000);

        moveLeader();

        assertTermLasts();
    }

    @Test
    void endedWaitForNewDataIsNotSettledYet() {
        rivalComesAfterTheWaitFor(ModelServer::flush);
    }

    @Test
    void endedWaitForALongClockStepIsNotSettledYet() {
        rivalComesAfterTheWaitFor(server -> server.stepClock(Duration.ofDays(8)));
    }

    @Test
    void unreleasedEndProvesNothingAfterAClockStep() {
        rivalComesAfterTheWaitFor(server -> server.stepClock(Duration.ofMinutes(1)));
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

    /** The fault makes the leader's key on the old master look long gone. */
    private void rivalComesAfterTheWaitFor(Consumer<ModelServer> fault) {
        lead(Kind.SENTINEL);
        Contender rival = join();
        cutLeaderOff();
        fault.accept(scene.server());
        for (int look = 0; look < 30; look++) {
            rival.link(0).check();
            scene.pass(100);
        }
        moveLeaderAwayFrom(rival);
        scene.pass(1_600);
        assertThat(rival.engine().takeoverDelay()).isEmpty();

        rival.compete();

        assertTermLasts();
    }

    @Test
    void evictionBeforeTheFirstReplyIsNotSettledYet() {
        lead(Kind.SENTINEL);
        cutLeaderOff();
        scene.server().evict(LEADERSHIP, ModelServer.KEY_AND_HASH);
        join();
        scene.pass(3_000);
        Contender rival = join();
        rival.link(0).loseReplies(true);
        moveLeaderAwayFrom(rival);
        scene.pass(1_600);

        rival.link(0).loseReplies(false);
        rival.link(0).check();
        scene.pass(10);
        rival.compete();

        assertTermLasts();
    }

    @Test
    void lockEndsWithTheFailOverThatALeaderOutlasts() {
        lead(Kind.SENTINEL);
        leader.acquire(MAX_TTL);
        cutLeaderOff();
        assertThat(leader.holds()).isTrue();

        moveLeader();

        assertTermLasts();
        assertThat(leader.holds()).isFalse();
    }

    @Test
    void termEndsIfTheLeaderComesLateOrItsKeyIsMissing() {
        for (boolean isLate : List.of(true, false)) {
            lead(Kind.SENTINEL);
            if (isLate) {
                cutLeaderOff();
                scene.pass(3_500);
            }

            moveLeader();

            scene.pass(LONG);
            assertThat(leader.term()).isGreaterThan(term);
        }
    }

    /** Returns 3.8 s into a wait of 4 s, whose key the replica has. */
    private void waitForNewData() {
        scene = new FailoverScene(Kind.SENTINEL, 1);
        scene.server().flush();
        leader = join().compete();
        scene.pass(3_800);
        scene.group(0).demote();
        assertThat(leader.term()).isZero();
    }

    @Test
    void waitingAttemptStartsOverOnTheNewMaster() {
        waitForNewData();

        moveLeader();

        scene.pass(3_800);
        assertThat(leader.term()).isZero();
        scene.pass(LONG);
        assertThat(leader.term()).isPositive();
    }

    @Test
    void keptTermRaisesACounterThatMissedItsMinting() {
        waitForNewData();
        scene.pass(2_200);
        term = leader.term();
        assertThat(scene.group(0).standby().isHeldBy(leader.election().memberId(), LEADERSHIP, term))
                .isFalse();

        moveLeader();

        assertTermLasts();
        assertThat(scene.server().isHeldBy(leader.election().memberId(), LEADERSHIP, term))
                .isTrue();
    }

    /** A note that lives for 3.5 s has gone when the replica is promoted, so only the leader remembers it. */
    @ParameterizedTest
    @ValueSource(ints = {3_500, 60_000})
    void termEndsBesideAMemberThatComparesNoModes(int lifeOfItsNote) {
        lead(Kind.SENTINEL);
        assertThat(leader.engine().failoverObstacle()).isEmpty();
        Contender rival = scene.joinWithoutComparingModes().compete();
        scene.group(0).traces(scene.server()).noteMode("guarded", Duration.ofMillis(lifeOfItsNote));
        scene.pass(3_100);
        assertThat(leader.engine().failoverObstacle().orElseThrow()).contains("takeover=guarded");
        cutLeaderOff();
        scene.pass(3_000);

        moveLeaderAwayFrom(rival);

        scene.pass(2_000);
        assertThat(leader.term()).isZero();
        assertThat(rival.term()).isGreaterThan(term);
    }

    @Test
    void guardedMemberThatStartsDuringTheFailOverChecksToo() {
        lead(Kind.SENTINEL);
        cutLeaderOff();
        scene.pass(3_000);

        moveLeaderAwayFrom(arrived(scene.join(Takeover.GUARDED)));

        assertTermLasts();
    }

    @Test
    void classicMemberNeverWaits() {
        lead(Kind.ADDRESS);
        Contender classic = arrived(scene.join(Takeover.CLASSIC));

        leader.kill();

        scene.pass(MAX_TTL.toMillis() + 500);
        assertThat(classic.term()).isGreaterThan(term);
    }

    /** The limit that the manual states. It also shows that these schedules can have two leaders. */
    @Test
    void earlierReleaseThatStartsDuringTheFailOverCanLeadToo() {
        lead(Kind.SENTINEL);
        cutLeaderOff();
        scene.pass(3_000);

        moveLeaderAwayFrom(arrived(scene.joinWithoutComparingModes()));

        assertThatThrownBy(this::assertTermLasts).hasMessageContaining("two hold at once");
    }

    private Contender arrived(Contender member) {
        member.compete();
        scene.pass(10);
        return member;
    }

    /** With a silence of 2 s, the old master shows the loss of its replica only after the rival has taken the key. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2_000})
    void rivalOutwaitsTheLeaderWhenTheAddressReturns(int silenceMillis) {
        lead(Kind.ADDRESS);
        scene.group(0).noticeLossAfter(Duration.ofMillis(silenceMillis));
        Contender rival = join().compete();
        cutLeaderOff();
        scene.pass(3_000);
        moveLeaderAwayFrom(rival);
        scene.pass(2_000);
        assertThat(leader.term()).isEqualTo(term);

        leader.checkMaster();
        leader.hearsOnly();
        scene.failOver(0);
        rival.link(0).route().delayAnswers(any -> 0);

        scene.pass(LONG);
        assertThat(rival.term()).isGreaterThan(term);
    }

    @Test
    void successorOfADeadLeaderWaitsOnlyTheLagAndIsNamedAfterIt() {
        lead(Kind.ADDRESS);
        Contender next = join().compete();
        Contender observer = observer();
        cutLeaderOff();
        leader.kill();

        scene.pass(MAX_TTL.plus(ModelGroup.ADDRESS_LAG).toMillis() - 50);

        assertThat(next.term()).isZero();
        assertThat(observer.election().leader()).isEmpty();
        assertThat(observer.heardOf()).doesNotContain(next.election().memberId());
        scene.pass(700);
        assertThat(next.term()).isGreaterThan(term);
        assertThat(observer.heardOf()).endsWith(next.election().memberId());
        assertThat(next.engine().takeoverDelay().map(TakeoverDelay::cause)).contains(TakeoverCause.ROLL_CALL);
        scene.pass(LONG);
        assertThat(next.engine().takeoverDelay()).isEmpty();
        assertChangeIsFree(next);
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

    private void assertChangeIsFree(Contender from) {
        Contender to = join().compete();
        scene.pass(100);
        from.election().stop(CompletableFuture.completedFuture(null));
        scene.pass(100);
        assertThat(to.term()).isPositive();
    }

    @Test
    void followerNamesAKeptLeaderThroughoutTheWait() {
        lead(Kind.SENTINEL);
        Contender observer = observer();
        cutLeaderOff();

        moveLeader();

        for (int look = 0; look < 100; look++) {
            scene.pass(100);
            assertThat(observer.election().leader()).contains(leader.election().memberId());
        }
    }

    @Test
    void followerNamesNobodyWhileTheFormerLeaderWaitsAgain() {
        lead(Kind.NEVER_MOVES);
        Contender observer = observer();

        scene.server().forget();

        scene.pass(MAX_TTL.toMillis() - 100);
        assertThat(leader.term()).isZero();
        assertThat(observer.election().leader()).isEmpty();
        scene.pass(LONG);
        assertThat(observer.election().leader()).contains(leader.election().memberId());
    }

    @ParameterizedTest
    @ValueSource(strings = {"SENTINEL", "ADDRESS", "NEVER_MOVES"})
    void normalOperationSendsTheSameCommandsAsGuarded(String kind) {
        assertThat(commands(Kind.valueOf(kind), Takeover.ROLL_CALL))
                .isEqualTo(commands(Kind.valueOf(kind), Takeover.GUARDED));
    }

    private static List<Long> commands(Kind kind, Takeover takeover) {
        FailoverScene calm = new FailoverScene(kind, 1);
        Contender first = calm.join(takeover).compete().acquire(MAX_TTL);
        calm.pass(100);
        Contender second = calm.join(takeover).compete();
        calm.pass(LONG);
        first.election().stop(CompletableFuture.completedFuture(null));
        calm.pass(100);
        assertThat(second.term()).isPositive();
        return Stream.of(Verb.values()).map(calm.server()::count).toList();
    }
}
