// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static io.camelredlock.jedis.simulation.FailoverScene.MAX_TTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelGroup;
import io.camelredlock.core.model.ModelGroup.Kind;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.jedis.simulation.FailoverScene.Contender;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Directed schedules for a newcomer that finds only silent lines, whose members may have signed on another server
 * (S-J6, S-J8, S-J9). The referee checks every event. Leases and lines last 4 s.
 */
@ExtendWith(MutedLog.class)
@Tag("thorough")
class StaleAddressTest {

    /** The default of {@code addressLag}, a probe, the longest hold, and the margin of a date. */
    private static final long AFTER_PROMOTION = 71_000;

    /** No system has such a process. */
    private static final String ENDED = "2000000000";

    private FailoverScene scene = new FailoverScene(Kind.ADDRESS_BY_DEFAULT, 1);

    private ModelGroup group() {
        return scene.group(0);
    }

    private Contender join() {
        return scene.join(Takeover.ROLL_CALL);
    }

    private Contender holder() {
        Contender holder = join().acquire(MAX_TTL);
        scene.pass(2_000);
        assertThat(holder.holds()).isTrue();
        return holder;
    }

    /** The holder follows a fail-over at once. The newcomer's look-ups still find the old master for 50 s. */
    private Contender newcomerBehind(Contender holder) {
        holder.link(0).down(true);
        Contender newcomer = join().acquire(MAX_TTL);
        group().allowStaleLookUps();
        newcomer.link(0).route().delayAnswers(any -> Duration.ofSeconds(50).toNanos());
        scene.failOver(0);
        holder.checkMaster();
        return newcomer;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void serverThatLacksAReplicaAdmitsNoNewcomer(boolean keepsAnother) {
        if (keepsAnother) {
            group().addSpareReplica();
        }
        Contender holder = holder();

        Contender newcomer = newcomerBehind(holder);

        scene.pass(AFTER_PROMOTION);
        assertThat(holder.holds()).isTrue();
        assertThat(newcomer.isAdmitted()).isTrue();
    }

    @Test
    void nobodySignsOnAReplicaThatItsMasterDidNotShow() {
        group().hideReplicas();
        Contender holder = holder();

        newcomerBehind(holder);

        scene.pass(20_000);
        assertThat(holder.isAdmitted()).isFalse();
    }

    /** The promoted server has no replica until just before the second fail-over. */
    @Test
    void memberRemembersTheReplicaOfAnEarlierMaster() {
        Contender holder = holder();
        for (int event = 0; event < 2; event++) {
            group().demote();
            scene.failOver(0);
            holder.checkMaster();
            scene.pass(5_000);
        }

        assertThat(holder.holds()).isTrue();
    }

    /** A limit that the manual states. */
    @Test
    void oldMasterThatSeemsToLackNoReplicaAdmitsASecondHolder() {
        group().noticeLossAfter(Duration.ofDays(1));

        newcomerBehind(holder());

        assertThatThrownBy(() -> scene.pass(20_000)).hasMessageContaining("two hold at once");
    }

    @Test
    void waitOnASuspectServerDoesNotBeginAnewForEachProcess() {
        scene.callAs("g", "ghost|2| admitted", 0);
        for (int run = 0; run < 7; run++) {
            Contender brief = join();
            scene.pass(AFTER_PROMOTION / 8);
            assertThat(brief.isAdmitted()).isFalse();
            brief.kill();
        }
        scene.pass(AFTER_PROMOTION / 8);

        holder();
    }

    /** Writes the line of a process that has the same ancestor as this one, and has ended. */
    private void leaveLineOfEndedProcess(int replicas) {
        Contender sibling = holder();
        String own = scene.lines().getFirst().split("[ |]", -1)[4];
        assumeThat(own).as("this JVM has an ancestor other than process 1").isNotEmpty();
        sibling.stop();
        scene.callAs("g", "ghost|" + replicas + "|" + own.replaceAll("\\d+$", ENDED) + " admitted", 0);
    }

    private boolean isNewcomerAdmittedAfter(long millis) {
        Contender newcomer = join();
        scene.pass(millis);
        return newcomer.isAdmitted();
    }

    @Test
    void endedProcessDelaysNoNewcomer() {
        leaveLineOfEndedProcess(1);

        assertThat(isNewcomerAdmittedAfter(1_100)).isTrue();
    }

    @Test
    void processOfAnotherMachineMayStillRun() {
        scene.callAs("g", "ghost|1|7.7.7." + ENDED + " admitted", 0);

        assertThat(isNewcomerAdmittedAfter(3_500)).isFalse();
    }

    /** The process may have admitted others on the new master before it ended. */
    @Test
    void endedProcessSparesNoCheckOfTheMaster() {
        scene = new FailoverScene(Kind.ADDRESS, 1);
        leaveLineOfEndedProcess(1);

        assertThat(isNewcomerAdmittedAfter(ModelGroup.ADDRESS_LAG.toMillis())).isFalse();
    }

    @Test
    void endedProcessShortensNoWaitOnASuspectServer() {
        leaveLineOfEndedProcess(2);

        assertThat(isNewcomerAdmittedAfter(67_500)).isFalse();
    }
}
