// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelGroup;
import io.camelredlock.core.model.ModelGroup.Kind;
import io.camelredlock.core.model.ModelWitness;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.simulation.FailoverScene.Contender;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Directed schedules: for each rule of replicated nodes, the situation that needs it. The referee checks every event.
 */
@ExtendWith(MutedLog.class)
class FailoverTest {

    private static final long MILLI = 1_000_000;

    private static void takesOver(FailoverScene scene, Contender next, long withinMillis) {
        scene.pass(withinMillis);
        assertThat(next.holds()).as("the next member holds").isTrue();
    }

    /** Fails the first node over, but only these witnesses learn of it. */
    private static void failOverKnownTo(FailoverScene scene, int... witnesses) {
        ModelGroup.Master master = scene.group(0).failOver();
        IntStream.of(witnesses)
                .forEach(witness -> scene.group(0).witnesses().get(witness).learn(master));
    }

    @Test
    void leaseEndsWithItsMandate() {
        FailoverScene scene = new FailoverScene(Kind.SENTINEL, 1);
        scene.holder().hearsOnly();
        scene.failOver(0);

        takesOver(scene, scene.waiter(), 6_000);
    }

    @ParameterizedTest
    @CsvSource({"SENTINEL, GUARDED", "SENTINEL, ROLL_CALL", "CLUSTER, GUARDED"})
    void passedKeyEndsWithTheMandateOfItsGrant(String kind, String takeover) {
        FailoverScene scene = new FailoverScene(Kind.valueOf(kind), 1);
        Contender cutOff = scene.join(Takeover.valueOf(takeover));
        scene.pass(10_000);
        cutOff.hearsOnly();
        scene.failOver(0);
        Contender rival = scene.join(Takeover.valueOf(takeover)).acquire(FailoverScene.MAX_TTL);
        scene.pass(1_500);

        assertThat(cutOff.getPassedKey().holds()).isTrue();

        takesOver(scene, rival, 12_000);
    }

    @Test
    void oneLateWitnessGivesNoMandate() {
        FailoverScene scene = new FailoverScene(Kind.SENTINEL, 1);
        scene.holder().hearsOnly(2);
        failOverKnownTo(scene, 0, 1);

        takesOver(scene, scene.waiter(), 6_000);
    }

    @Test
    void slowAnswersGiveAnOldMandate() {
        FailoverScene scene = new FailoverScene(Kind.SENTINEL, 1);
        Contender holder = scene.holder();
        holder.link(0).route().delayAnswers(witness -> 3_000 * MILLI);
        scene.pass(2_000);
        holder.hearsOnly();
        scene.failOver(0);
        Contender next = scene.join();
        scene.pass(10);

        takesOver(scene, next.acquire(FailoverScene.MAX_TTL), 6_000);
    }

    @Test
    void masterThatIsNamedAgainIsNew() {
        FailoverScene scene = new FailoverScene(Kind.SENTINEL, 1);
        scene.failOver(0);
        Contender first = scene.waiter();
        takesOver(scene, first, 6_000);
        first.hearsOnly();
        scene.failOver(0);

        takesOver(scene, scene.waiter(), 6_000);
    }

    @Test
    void restartedSentinelNeedsHellos() {
        FailoverScene scene = new FailoverScene(Kind.SENTINEL, 1);
        List<ModelWitness> sentinels = scene.group(0).listed();
        failOverKnownTo(scene, 0, 1);
        Contender first = scene.waiter();
        takesOver(scene, first, 6_000);
        sentinels.get(0).restart(sentinels, FailoverScene.MAX_TTL);
        Contender second = scene.waiter();
        scene.pass(6_000);

        assertThat(second.holds()).isFalse();
        scene.group(0).converge();
        takesOver(scene, second, 6_000);
    }

    @Test
    void restartedSentinelOutwaitsItsOldAnswers() {
        FailoverScene scene = new FailoverScene(Kind.SENTINEL, 1);
        List<ModelWitness> sentinels = scene.group(0).listed();
        Contender holder = scene.holder().hearsOnly(0, 2);
        failOverKnownTo(scene, 0);
        sentinels.get(0).restart(sentinels, FailoverScene.MAX_TTL);
        sentinels.forEach(sentinels.get(0)::helloFrom);
        scene.pass(4_100);

        assertThat(holder.holds())
                .as("holds on the word of a Sentinel that forgot a fail-over")
                .isFalse();
    }

    @Test
    void resetSentinelStillCountsWhileAnotherIsDown() {
        FailoverScene scene = new FailoverScene(Kind.SENTINEL, 1);
        List<ModelWitness> sentinels = scene.group(0).listed();
        Contender holder = scene.join().hearsOnly(0, 1);
        sentinels
                .get(0)
                .restart(sentinels, FailoverScene.MAX_TTL); // voids the last answer of the third Sentinel as news
        scene.pass(5_000);
        scene.group(0).converge();
        takesOver(scene, holder.acquire(FailoverScene.MAX_TTL), 2_000);
        sentinels.forEach(ModelWitness::reset);
        scene.pass(10_000);

        assertThat(holder.holds()).isTrue();
    }

    @Test
    void unlistedSentinelsGiveNoMandate() {
        FailoverScene scene = new FailoverScene(Kind.SENTINEL, 1);
        Contender holder = scene.holder();
        failOverKnownTo(scene, 2, 3, 4);
        scene.waiter();
        scene.pass(10_000);

        assertThat(holder.holds()).isTrue();
    }

    /** A member that hears no witness would otherwise keep undoing the marker of the later epoch. */
    @Test
    void memberWithoutAMandateLeavesTheMarkerAlone() {
        FailoverScene scene = new FailoverScene(Kind.SENTINEL, 1);
        scene.join().hearsOnly();
        scene.pass(5_000);
        scene.failOver(0);
        scene.failOver(0);

        takesOver(scene, scene.waiter(), 6_000);
    }

    @Test
    void memberNoticesTwoFailoversThatItMissed() {
        FailoverScene scene = new FailoverScene(Kind.CLUSTER, 1);
        Contender late = scene.join().hearsOnly();
        scene.failOver(0);
        Contender first = scene.waiter();
        takesOver(scene, first, 6_000);
        first.hearsOnly();
        scene.failOver(0);

        takesOver(scene, late.hearsOnly(0, 1, 2, 3).acquire(FailoverScene.MAX_TTL), 6_000);
    }

    @Test
    void healedCellWaitsForItsPredecessor() {
        healWhileTheOldMasterVotes(Kind.CLUSTER);
    }

    @Test
    void healedAddressWaitsForItsPredecessor() {
        healWhileTheOldMasterVotes(Kind.ADDRESS);
    }

    /** The holder is left with the new master and node 1; the stale member gets the old master and node 2. */
    private static void healWhileTheOldMasterVotes(Kind kind) {
        FailoverScene scene = new FailoverScene(kind, 3);
        Contender holder = scene.join().acquire(Duration.ofSeconds(1));
        takesOver(scene, holder, 3_400);
        Contender stale = scene.join().hearsOnly();
        scene.failOver(0);
        scene.pass(1_200);
        assertThat(scene.group(0).master().server().heals()).isPositive();
        holder.link(2).down(true);
        scene.pass(1_100);

        takesOver(scene, stale.acquire(FailoverScene.MAX_TTL), 100);
    }

    @Test
    void shardsFailOverInTurnWithoutALoss() {
        FailoverScene scene = new FailoverScene(Kind.CLUSTER, 3);
        Contender holder = scene.holder();
        scene.waiter();
        for (int cell = 0; cell < 3; cell++) {
            scene.failOver(cell);
            scene.pass(6_000);
        }

        assertThat(holder.holds()).isTrue();
    }

    @Test
    void halfOfAClusterGivesNoMandate() {
        FailoverScene scene = new FailoverScene(Kind.CLUSTER, 1);
        Contender holder = scene.holder().hearsOnly(0, 1, 2);
        scene.pass(5_000);

        assertThat(holder.holds()).isFalse();
        takesOver(scene, scene.waiter(), 4_000);
    }

    @Test
    void movedGivesNoMandate() {
        FailoverScene scene = new FailoverScene(Kind.CLUSTER, 1);
        Contender stale = scene.join().hearsOnly();
        scene.failOver(0);
        scene.group(0).demote();
        stale.acquire(FailoverScene.MAX_TTL);
        scene.pass(6_000);

        assertThat(scene.group(0).master().server().count(Verb.ACQUIRE)).isZero();
        takesOver(scene, stale.hearsOnly(0, 1, 2, 3), 6_000);
    }

    @Test
    void askIsNotFollowed() {
        FailoverScene scene = new FailoverScene(Kind.CLUSTER, 1);
        scene.failOver(0); // leaves a second writable server as the target of the migration
        scene.group(0).master().server().migrating(true);
        Contender first = scene.waiter();
        scene.pass(1_000);
        scene.group(0).master().server().migrating(false);
        scene.pass(1_000);
        scene.waiter();

        takesOver(scene, first, 6_000);
    }

    @Test
    void replicaIsLeftAtOnce() {
        FailoverScene scene = new FailoverScene(Kind.ADDRESS, 1);
        Contender member = scene.join();
        scene.failOver(0);
        scene.group(0).demote();

        takesOver(scene, member.acquire(FailoverScene.MAX_TTL), 10_500);
    }

    @Test
    void holderFollowsAStaleAddressInTime() {
        FailoverScene scene = new FailoverScene(Kind.ADDRESS, 1);
        scene.holder().link(0).route().delayAnswers(service -> ModelGroup.ADDRESS_LAG.toNanos());
        scene.pass(2_100);
        scene.failOver(0);

        takesOver(scene, scene.waiter(), 11_500);
    }

    @Test
    void holderThatCannotProbeLosesItsLease() {
        FailoverScene scene = new FailoverScene(Kind.ADDRESS, 1);
        scene.holder().hearsOnly();
        scene.failOver(0);

        takesOver(scene, scene.waiter(), 11_500);
    }
}
