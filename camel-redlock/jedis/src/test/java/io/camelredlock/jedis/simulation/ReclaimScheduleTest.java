// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static io.camelredlock.jedis.simulation.FailoverScene.MAX_TTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Loss;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.model.ModelGroup.Kind;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.internal.script.LuaData;
import io.camelredlock.jedis.internal.topology.ShippedRoutes;
import io.camelredlock.jedis.simulation.FailoverScene.Contender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Directed schedules for a lease in doubt whose only node gets new data (S-J4, S-J5). Random schedules seldom let a
 * rival come and go at the right moment. The shipped scripts run, and the referee checks every event. Leases last 1 s
 * and lines 4 s.
 */
@ExtendWith(MutedLog.class)
@Tag("thorough")
class ReclaimScheduleTest {

    private static final Duration TTL = Duration.ofSeconds(1);

    /** Longer than any wait in these schedules, and shorter than a doubt. */
    private static final long LONG = 12_000;

    private final FailoverScene scene = new FailoverScene(Kind.SENTINEL, 1, new ShippedRoutes(new LuaData()));
    private final Contender worker = join();
    private final Contender rival = join();

    private Contender join() {
        return scene.join(RedlockOptions.builder().ttl(TTL).maxTtl(MAX_TTL).takeover(Takeover.ROLL_CALL));
    }

    /** Lets these members call ten times a second. */
    private void pass(long millis, Contender... calling) {
        for (long passed = 0; passed < millis; passed += 100) {
            Stream.of(calling).forEach(member -> member.link(0).check());
            scene.pass(100);
        }
    }

    /** Afterwards both members know each other, and the worker's lease and line are new. */
    private void beginWork() {
        pass(300, worker, rival);
        worker.work();
        pass(500, worker, rival);
        assertThat(worker.holds()).isTrue();
    }

    /** Takes the lock as soon as the key of the absent worker has expired, and releases it. */
    private void comeAndGo(Contender overtaker, Contender... calling) {
        overtaker.acquire(TTL);
        for (int step = 0; step < 30 && !overtaker.holds(); step++) {
            pass(100, calling);
        }
        assertThat(overtaker.holds()).isTrue();
        overtaker.lease().releaseAsync();
        scene.pass(10);
    }

    private void assertWorkIsLost() {
        scene.pass(LONG);
        assertThat(LeaseWatch.of(worker.lease()).loss())
                .map(Loss::reason)
                .hasValueSatisfying(reason -> assertThat(reason).isIn(Loss.Reason.EXPIRED, Loss.Reason.TAKEN_OVER));
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart", "empty restart", "flush", "fail-over"})
    void workInDoubtGoesOnBesideAWaiter(String event) {
        beginWork();
        long token = worker.lease().fencingToken();
        rival.acquire(TTL);
        List.of(worker, rival).forEach(member -> member.link(0).down(true));
        scene.pass(2_000);
        assertThat(worker.isInDoubt()).isTrue();

        switch (event) {
            case "restart" -> scene.server().restart();
            case "empty restart" -> scene.server().forget();
            case "flush" -> scene.server().flush();
            default -> scene.failOver(0);
        }
        worker.link(0).down(false);
        pass(300, worker);
        rival.link(0).down(false);
        pass(300, worker);

        scene.pass(LONG);
        assertThat(worker.holds()).isTrue();
        assertThat(worker.lease().fencingToken()).isEqualTo(token);
    }

    @Test
    void anAttemptThatMeetsAFlushFirstCostsNoWork() {
        beginWork();

        scene.server().flush();
        rival.acquire(TTL);
        scene.pass(10);
        pass(LONG, worker, rival);

        assertThat(worker.holds()).isTrue();
    }

    @Test
    void keyOfAnEarlierLeaseCostsNoWork() {
        pass(300, worker, rival);
        rival.acquire(TTL);
        scene.pass(100);
        scene.server().save();
        rival.lease().releaseAsync();
        worker.work();
        scene.pass(100);

        scene.server().rewind();

        pass(300, worker, rival);
        scene.pass(LONG);
        assertThat(worker.holds()).isTrue();
    }

    /** Otherwise the rival would find a name that nobody has used, and the worker's keys would arrive after it. */
    @Test
    void memberSignsOnlyAfterItsLeaseInDoubtHasReclaimed() {
        beginWork();
        worker.link(0).refuse(command -> true);
        pass(1_200, rival);
        assertThat(worker.isInDoubt()).isTrue();

        scene.server().forget();
        worker.link(0).refuse(command -> command.verb() != Verb.ROLL);

        pass(1_000, worker, rival);
        assertThat(rival.isAdmitted()).isFalse();
        worker.link(0).refuse(command -> false);
        pass(1_000, worker, rival);
        assertThat(worker.holds()).isTrue();
    }

    @Test
    void overtakerDoesNotSign() {
        beginWork();
        worker.link(0).down(true);
        comeAndGo(rival);

        scene.server().forget();
        worker.link(0).down(false);
        pass(1_000, worker, rival);

        assertThat(scene.server().reclaims()).isPositive();
        assertWorkIsLost();
    }

    /** The worker has never read the overtaker's line, so only the member that has admitted it can remember it. */
    @Test
    void overtakerThatStopsLeavesItsLine() {
        beginWork();
        worker.link(0).down(true);
        Contender brief = join();
        comeAndGo(brief, rival, brief);
        brief.stop();
        pass(200, rival);

        scene.server().forget();
        worker.link(0).down(false);
        pass(1_000, worker, rival);

        assertThat(scene.server().reclaims()).isPositive();
        assertWorkIsLost();
    }

    @Test
    void overtakerSignsAgainAfterTheLongestHold() {
        beginWork();
        worker.kill();
        comeAndGo(rival);
        pass(4_200, rival);

        scene.server().forget();

        pass(200, rival);
        assertThat(rival.isAdmitted()).isTrue();
    }

    /** The overtaker's last call is older than the worker's last extension, so the worker removes its line too soon. */
    @Test
    void callAfterTheDeadlineForfeitsTheRightToMove() {
        beginWork();
        rival.link(0).refuse(command -> command.verb() == Verb.ROLL);
        pass(1_800, worker);
        worker.link(0).refuse(command -> command.verb() != Verb.ROLL);
        comeAndGo(rival, worker);
        rival.kill();
        while (scene.lines().size() > 1) {
            pass(100, worker);
        }

        scene.server().forget();
        worker.link(0).refuse(command -> false);
        pass(500, worker);

        assertWorkIsLost();
    }

    /** The old snapshot shows the worker's counter, and no trace of the overtaker. */
    @Test
    void leaseCannotMoveAfterItsLine() {
        beginWork();
        scene.server().save();
        worker.link(0).down(true);
        comeAndGo(rival);
        scene.pass(LONG);

        scene.server().rewind();
        pass(300, rival);
        worker.link(0).down(false);
        pass(1_000, worker, rival);

        assertThat(worker.isAdmitted()).isTrue();
        assertWorkIsLost();
    }

    /** The first RECLAIM is held up in the network until the lease has moved, and a later one has come and gone. */
    @Test
    void lateReclaimIsNoProof() {
        beginWork();
        List<Command> heldUp = new ArrayList<>();
        worker.link(0).refuse(command -> command.verb() == Verb.RECLAIM && heldUp.isEmpty() && heldUp.add(command));
        scene.server().forget();
        pass(5_000, worker, rival);
        assertThat(worker.holds()).isTrue();
        worker.link(0).down(true);
        comeAndGo(rival);

        scene.server().execute(heldUp.getFirst());
        worker.link(0).down(false);
        pass(500, worker, rival);

        assertWorkIsLost();
    }
}
