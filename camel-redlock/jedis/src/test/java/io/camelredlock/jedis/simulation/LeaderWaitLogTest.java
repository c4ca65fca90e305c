// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.internal.takeover.InfoLog;
import io.camelredlock.core.internal.takeover.TakeoverDelayReporter;
import io.camelredlock.core.model.ModelGroup.Kind;
import io.camelredlock.jedis.simulation.FailoverScene.Contender;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Checks the lines that the successor of a leader logs about its wait. */
@Isolated("captures the log")
class LeaderWaitLogTest {

    private static List<String> logOfSuccessor(Kind kind, boolean failsOver) {
        FailoverScene scene = new FailoverScene(kind, 1);
        Contender leader = scene.join(Takeover.ROLL_CALL).compete();
        scene.pass(60_000);
        Contender next = scene.join(Takeover.ROLL_CALL).compete();
        scene.pass(60_000);
        assertThat(leader.term()).isPositive();
        try (InfoLog log = new InfoLog(TakeoverDelayReporter.class)) {
            leader.kill();
            if (failsOver) {
                scene.failOver(0);
            }
            scene.pass(60_000);
            assertThat(next.term()).isPositive();
            return log.lines().stream()
                    .filter(line -> line.contains("A new leader"))
                    .toList();
        }
    }

    @Test
    void saysNothingIfNobodyWaits() {
        assertThat(logOfSuccessor(Kind.SENTINEL, false)).isEmpty();
    }

    @Test
    void doesNotAdviseAddressLagBehindSentinels() {
        assertThat(logOfSuccessor(Kind.SENTINEL, true))
                .singleElement()
                .asString()
                .contains("A new leader waits")
                .doesNotContain("addressLag", "replica");
    }

    @Test
    void advisesAddressLagBehindAnAddressAndNamesTheUsualOccasions() {
        assertThat(logOfSuccessor(Kind.ADDRESS, false))
                .singleElement()
                .asString()
                .contains("A new leader waits", "lower addressLag", "at the first start", "a leader's crash");
    }
}
