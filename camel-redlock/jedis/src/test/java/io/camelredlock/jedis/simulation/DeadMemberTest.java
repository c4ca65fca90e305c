// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static io.camelredlock.jedis.simulation.FailoverScene.MAX_TTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelGroup.Kind;
import io.camelredlock.core.simulation.Figures.Figure;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.core.simulation.SchedulePlan;
import io.camelredlock.core.simulation.Schedules;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.internal.topology.ShippedRoutes;
import io.camelredlock.jedis.simulation.FailoverScene.Contender;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What the line of a silent member costs a newcomer, and why it cannot cost less (S-P6, S-P7). Leases and lines last 4
 * s.
 */
@ExtendWith(MutedLog.class)
@Tag("thorough")
class DeadMemberTest {

    /** The longest hold, the lag and the margin of a date. */
    private static final long FORGOTTEN = 7_600;

    private FailoverScene scene = new FailoverScene(Kind.SENTINEL, 1);

    private Contender join() {
        return scene.join(Takeover.ROLL_CALL);
    }

    private Contender admitted() {
        Contender member = join();
        scene.pass(2_100);
        assertThat(member.engine().rollCallObstacle()).isEmpty();
        return member;
    }

    private Contender locking(Contender member) {
        member.acquire(MAX_TTL);
        scene.pass(100);
        return member;
    }

    /** Redis restarts empty, and only the silent member gets there. The referee reports it if both hold. */
    private void assertSilentMemberHoldsAlone(Contender silent, Contender newcomer) {
        newcomer.link(0).down(true);
        scene.server().forget();
        silent.link(0).refuse(command -> false);
        silent.link(0).check();
        scene.pass(10);
        assertThat(locking(silent).holds()).isTrue();
    }

    private static Contender withoutCalls(Contender member) {
        member.link(0).refuse(command -> command.verb() == Verb.ROLL);
        return member;
    }

    @ParameterizedTest
    @ValueSource(strings = {"SENTINEL", "ADDRESS", "NEVER_MOVES"})
    void runLongAfterAKillGetsItsLockAtOnce(String kind) {
        scene = new FailoverScene(Kind.valueOf(kind), 1);
        admitted().kill();
        scene.pass(FORGOTTEN);

        assertThat(locking(join()).holds()).isTrue();
    }

    @Test
    void randomCrashesCauseNoNeedlessWait() {
        Schedules schedules = new Schedules(new ShippedRoutes()).run(1, 3_000, SchedulePlan::hasOnlyCrashes);

        assertThat(schedules.violations()).isEmpty();
        assertThat(schedules.figures(Takeover.ROLL_CALL).of(Figure.PROCESS_CRASHED))
                .isPositive();
    }

    @Test
    void memberInACrashLoopIsDelayedOnce() {
        scene = new FailoverScene(Kind.ADDRESS, 1);
        admitted().kill();
        for (int run = 0; run < 4; run++) {
            Contender brief = locking(join());
            assertThat(brief.holds()).isFalse();
            scene.pass(FORGOTTEN / 4 - 100);
            brief.kill();
        }

        assertThat(locking(join()).holds()).isTrue();
    }

    @Test
    void memberThatDiedLongAgoDelaysNoRollCall() {
        admitted().kill();
        scene.pass(FORGOTTEN);
        Contender next = admitted();
        scene.server().flush();
        next.link(0).check();
        scene.pass(10);

        assertThat(locking(next).holds()).isTrue();
    }

    @Test
    void oldLineDoesNotExcuseARecentOne() {
        Contender dead = admitted();
        Contender silent = admitted();
        dead.kill();
        scene.pass(3_000);
        silent.kill();
        scene.pass(3_500);

        assertThat(locking(join()).holds()).isFalse();
    }

    /** The address never moves and the server has never failed, and yet the newcomer must wait. */
    @Test
    void proofThatNoFailOverHasHappenedAdmitsNobody() {
        scene = new FailoverScene(Kind.NEVER_MOVES, 1);
        Contender silent = withoutCalls(admitted());
        Contender newcomer = locking(join());
        scene.pass(3_000);

        assertSilentMemberHoldsAlone(silent, newcomer);
    }

    @Test
    void smallStepBeforeTheStartEndsNoLineEarly() {
        Contender silent = withoutCalls(admitted());
        scene.pass(2_500);
        scene.server().stepClock(Duration.ofMillis(1_900));

        assertSilentMemberHoldsAlone(silent, locking(join()));
    }

    /**
     * A limit that the manual states. A step forward hides in a gap if the clock was set back during that gap, while
     * the line was written.
     */
    @Test
    void twoClockStepsThatCancelInAGapHideALine() {
        scene = new FailoverScene(Kind.NEVER_MOVES, 1);
        Contender silent = admitted();
        Contender newcomer = withoutCalls(join());
        scene.pass(100);
        newcomer.link(0).down(true);
        scene.server().stepClock(Duration.ofMinutes(-1));
        scene.pass(3_000);
        withoutCalls(silent);
        scene.server().stepClock(Duration.ofMinutes(1));
        newcomer.link(0).refuse(command -> false);
        newcomer.link(0).down(false);
        scene.pass(1_100);

        assertThatThrownBy(() -> assertSilentMemberHoldsAlone(silent, locking(newcomer)))
                .hasMessageContaining("two hold at once");
    }

    /** The silent member has moved and holds, and the newcomer's address still leads to the old master. */
    @Test
    void dateThatIsOldByNowStillNeedsALaterCheck() {
        scene = new FailoverScene(Kind.ADDRESS, 1);
        scene.group(0).noticeLossAfter(Duration.ofDays(1)); // Otherwise S-J8 would protect too.
        Contender silent = withoutCalls(admitted());
        scene.pass(3_500);
        Contender newcomer = locking(join()).hearsOnly();
        scene.failOver(0);
        silent.checkMaster();
        silent.link(0).refuse(command -> false);
        silent.link(0).check();
        locking(silent);
        scene.pass(FORGOTTEN);

        assertThat(silent.holds()).isTrue();
        assertThat(newcomer.holds()).isFalse();
    }

    /** The clock steps back and forth between two samples, so a new line looks old. */
    @Test
    void runningMemberTrustsNoDate() {
        Contender rival = admitted();
        Contender holder = locking(admitted());
        scene.server().stepClock(Duration.ofMinutes(-1));
        holder.link(0).check();
        scene.pass(5);
        holder.link(0).down(true);
        scene.server().stepClock(Duration.ofMinutes(1));
        scene.pass(2_100);
        scene.server().flush();
        rival.link(0).check();
        scene.pass(10);

        assertThat(locking(rival).holds()).isFalse();
        assertThat(holder.holds()).isTrue();
    }

    @Test
    void datesProveNothingAfterAStep() {
        Contender silent = withoutCalls(admitted());
        Contender newcomer = withoutCalls(join());
        scene.pass(100);
        scene.server().stepClock(Duration.ofMinutes(1));
        newcomer.link(0).refuse(command -> false);
        scene.pass(1_100);

        assertSilentMemberHoldsAlone(silent, locking(newcomer));
    }
}
