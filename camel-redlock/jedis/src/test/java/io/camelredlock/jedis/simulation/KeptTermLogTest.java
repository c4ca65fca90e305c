// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelGroup.Kind;
import io.camelredlock.jedis.simulation.FailoverScene.Contender;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A leader in {@code confirmed} logs whether it kept its term through a fail-over. */
@Isolated
class KeptTermLogTest {

    private final FailoverScene scene = new FailoverScene(Kind.SENTINEL, 1);
    private final Contender leader = scene.join(Takeover.ROLL_CALL).compete();

    private List<String> logOfFailOver(long afterMillis) {
        scene.pass(5_000);
        scene.group(0).demote();
        try (CapturedLog log = new CapturedLog()) {
            leader.link(0).down(true);
            scene.pass(afterMillis);
            scene.failOver(0);
            scene.pass(10_000);
            return log.lines();
        }
    }

    @Test
    void keptTermIsOneLine() {
        assertThat(logOfFailOver(0))
                .filteredOn(line -> line.contains("leadership of 'boss'"))
                .singleElement()
                .asString()
                .endsWith("this member keeps the leadership of 'boss'");
    }

    @Test
    void anotherModeIsNamed() {
        scene.join(Takeover.STRICT);

        assertThat(logOfFailOver(0))
                .filteredOn(line -> line.contains("cannot keep"))
                .singleElement()
                .asString()
                .contains("WARN", "takeover=strict");
    }

    @Test
    void lateLeaderIsToldWhichOptionsGiveItMoreTime() {
        assertThat(logOfFailOver(4_000))
                .anyMatch(line -> line.contains("within ttl - extendPeriod - stepDownMargin, which is 2200 ms"));
    }
}
