// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelGroup.Kind;
import io.camelredlock.jedis.simulation.FailoverScene.Contender;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A member in {@code rollCall} logs the end of a roll call, and who delays it. */
@Isolated
class RollCallLogTest {

    private final FailoverScene scene = new FailoverScene(Kind.ADDRESS, 1);

    private Contender join() {
        Contender member = scene.join(RedlockOptions.builder().takeover(Takeover.ROLL_CALL));
        scene.pass(3_000);
        return member;
    }

    private List<String> logOfFailOver() {
        try (CapturedLog log = new CapturedLog()) {
            scene.failOver(0);
            scene.pass(12_000);
            return log.lines().stream()
                    .filter(line -> line.contains("roll call"))
                    .toList();
        }
    }

    @Test
    void endIsOneLine() {
        join();
        assertThat(logOfFailOver()).singleElement().asString().contains("the roll call has ended");
    }

    @Test
    void anotherModeIsNamed() {
        scene.join(RedlockOptions.builder().takeover(Takeover.STRICT));
        join();
        assertThat(logOfFailOver()).singleElement().asString().contains("takeover=strict");
    }

    @Test
    void missingMemberIsNamedOnce() {
        join();
        Contender dead = join();
        dead.kill();
        assertThat(logOfFailOver())
                .singleElement()
                .asString()
                .contains("WARN", "Missing: " + dead.election().memberId());
    }
}
