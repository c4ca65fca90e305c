// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelGroup.Kind;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.ServerData;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.jedis.simulation.FailoverScene.Contender;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Directed schedules for addresses that return (S-D4), unused servers (S-T7) and evictions (S-T6). The referee checks
 * every event.
 */
@ExtendWith(MutedLog.class)
@Tag("thorough")
class AddressScheduleTest {

    /** The default of {@code addressLag}, a probe, the longest hold, and some attempts. */
    private static final long AFTER_PROMOTION = 72_000;

    private static void takesOver(FailoverScene scene, Contender next, long withinMillis) {
        scene.pass(withinMillis);
        assertThat(next.holds()).as("the next member holds").isTrue();
    }

    /** Moves the address away, and lets a member take the lock there that will not notice the next move. */
    private static void holdOnPromotedServer(FailoverScene scene) {
        scene.failOver(0);
        Contender holder = scene.waiter();
        takesOver(scene, holder, AFTER_PROMOTION);
        holder.hearsOnly();
    }

    @Test
    void newMemberWaitsWhenTheAddressReturnsToAnAbandonedMaster() {
        for (Kind kind : List.of(Kind.ADDRESS_BY_DEFAULT, Kind.ADDRESS)) {
            FailoverScene scene = new FailoverScene(kind, 1);
            holdOnPromotedServer(scene);
            scene.failOver(0);
            assertThat(scene.server().wasPromoted()).isFalse();

            takesOver(scene, scene.waiter(), AFTER_PROMOTION);
        }
    }

    @Test
    void memberThatLeftAMasterWaitsWhenTheAddressReturns() {
        returnToAMasterInUse(true);
    }

    @Test
    void memberThatSawOnlyTheOtherMasterWaitsWhenTheAddressReturns() {
        returnToAMasterInUse(false);
    }

    private static void returnToAMasterInUse(boolean knowsFirstMaster) {
        FailoverScene scene = new FailoverScene(Kind.ADDRESS_BY_DEFAULT, 1);
        Contender early = scene.join();
        scene.pass(100);
        holdOnPromotedServer(scene);
        Contender member = knowsFirstMaster ? early : scene.join();
        scene.pass(100);
        early.pause(knowsFirstMaster ? 0 : 2 * AFTER_PROMOTION);
        scene.failOver(0);
        scene.group(0).traces(scene.server()).use(FailoverScene.MAX_TTL);

        takesOver(scene, member.acquire(FailoverScene.MAX_TTL), AFTER_PROMOTION);
    }

    /** The fingerprint of the longest ttl outlives the notes, and the wait on the promoted server. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leftoverFingerprintHidesNoReturn(boolean readsNotes) {
        FailoverScene scene = new FailoverScene(Kind.ADDRESS, 1);
        for (int seconds : readsNotes ? List.of(10, 20, 10) : List.of(20, 10)) {
            Contender earlier = scene.join(
                    RedlockOptions.builder().takeover(Takeover.GUARDED).ttl(Duration.ofSeconds(seconds)));
            scene.pass(100);
            earlier.kill();
        }
        scene.failOver(0);
        Contender holder =
                scene.join(RedlockOptions.builder().takeover(Takeover.GUARDED)).acquire(Duration.ofSeconds(10));
        takesOver(scene, holder, 45_000);
        holder.hearsOnly();

        scene.failOver(0);

        assertThat(scene.group(0).traces(scene.server()).fingerprintLeftMillis())
                .isPositive();
        takesOver(
                scene,
                scene.join(RedlockOptions.builder().takeover(Takeover.GUARDED)).acquire(Duration.ofSeconds(10)),
                45_000);
    }

    /**
     * To the last member, this looks just like a short job on a master whose replica is down. So each such job has to
     * wait.
     */
    @Test
    void newMemberWaitsWhenTheAddressReturnsTwice() {
        FailoverScene scene = new FailoverScene(Kind.ADDRESS_BY_DEFAULT, 1);
        holdOnPromotedServer(scene);
        scene.failOver(0);
        Contender job = scene.waiter();
        takesOver(scene, job, AFTER_PROMOTION);
        job.kill();
        holdOnPromotedServer(scene);

        scene.failOver(0);

        takesOver(scene, scene.waiter(), AFTER_PROMOTION);
    }

    @Test
    void migrationToAnUnusedServerCostsOneLongestHold() {
        FailoverScene scene = new FailoverScene(Kind.ADDRESS_BY_DEFAULT, 1);
        Contender old = scene.holder();

        scene.group(0).migrate();
        Contender next = scene.waiter();

        takesOver(scene, next, 4_100);
        scene.pass(10_000);
        assertThat(old.holds()).isFalse();
        assertThat(next.holds())
                .as("the old member takes the move for no return")
                .isTrue();
    }

    @Test
    void unusedServerCostsNoWait() {
        FailoverScene scene = new FailoverScene(Kind.FIXED, 1);
        scene.server().flush();

        takesOver(scene, scene.waiter(), 10);
    }

    @Test
    void flushedServerIsNotUnused() {
        loseDataUnnoticed(ModelServer::flush);
    }

    @Test
    void resetOfTheStatisticsHidesNoUse() {
        loseDataUnnoticed(server -> {
            server.flush();
            server.stats().reset();
        });
    }

    @Test
    void restartedServerIsDatedFromItsStart() {
        loseDataUnnoticed(ModelServer::forget);
    }

    private static void loseDataUnnoticed(Consumer<ModelServer> fault) {
        FailoverScene scene = new FailoverScene(Kind.FIXED, 1);
        scene.holder().pause(10_000);
        fault.accept(scene.server());

        takesOver(scene, scene.waiter(), 5_000);
    }

    @Test
    void promotedServerIsNotUnused() {
        FailoverScene scene = new FailoverScene(Kind.FIXED, 1);
        scene.holder().hearsOnly();
        scene.failOver(0);

        takesOver(scene, scene.waiter(), AFTER_PROMOTION);
    }

    @Test
    void serverBehindAMovingAddressIsNotUnused() {
        FailoverScene scene = new FailoverScene(Kind.ADDRESS, 1);
        scene.server().flush();
        Contender first = scene.waiter();
        scene.pass(5_000);

        assertThat(first.holds())
                .as("holds while another server may have a holder")
                .isFalse();
        takesOver(scene, first, 6_000);
    }

    @Test
    void policyWithoutEvictionsCostsNoWait() {
        FailoverScene scene = new FailoverScene(Kind.FIXED, 1);

        takesOver(scene, scene.waiter(), 10);
    }

    @Test
    void evictionBetweenTwoChecksIsOutwaited() {
        FailoverScene scene = new FailoverScene(Kind.FIXED, 1);
        Contender next = scene.join();
        evictHeldLock(scene);

        takesOver(scene, next.acquire(FailoverScene.MAX_TTL), 5_500);
    }

    @Test
    void evictionCostsANewMemberOnlyTheRestOfTheLongestHold() {
        FailoverScene scene = new FailoverScene(Kind.FIXED, 1);
        evictHeldLock(scene);
        scene.join();
        scene.pass(3_000);
        scene.server().data().evict(ServerData.NodeKey.FINGERPRINT); // Only the note dates the eviction now.

        takesOver(scene, scene.waiter(), 1_100);
    }

    @Test
    void clockStepDoesNotAgeAnEviction() {
        FailoverScene scene = new FailoverScene(Kind.FIXED, 1);
        Contender next = scene.join();
        evictHeldLock(scene);
        scene.join();
        scene.pass(10);
        scene.server().stepClock(Duration.ofHours(1));
        next.link(0).check();
        scene.pass(10);

        takesOver(scene, next.acquire(FailoverScene.MAX_TTL), 5_500);
    }

    private static void evictHeldLock(FailoverScene scene) {
        scene.holder().pause(10_000);
        scene.server().evict(Resource.lock("lock"), ModelServer.KEY_AND_HASH);
    }
}
