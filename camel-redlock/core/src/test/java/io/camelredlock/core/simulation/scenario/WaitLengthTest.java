// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.simulation.MutedLog;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Directed schedules that measure, in virtual time, how long a new holder waits with default options. */
@ExtendWith(MutedLog.class)
class WaitLengthTest {

    private final TakeoverScene scene = new TakeoverScene(10_000);

    private Lease holdAndFallSilent() {
        Lease lease = scene.hold();
        scene.extend(lease);
        scene.cut(scene.holder(), true);
        return lease;
    }

    @Test
    void releasedNameNeedsNoWaitAfterAPause() {
        scene.millisToAcquire("lock");
        scene.waiter().links().forEach(ModelNode::freeze);
        scene.pass(7_000);
        scene.waiter().links().forEach(ModelNode::thaw);
        scene.pass(10);

        assertThat(scene.millisToAcquire("lock")).isZero();
    }

    @Test
    void slowRepliesCostOneRoundTrip() {
        scene.waiter().links().forEach(link -> link.delay(Duration.ofMillis(100)));
        scene.pass(60_000);
        scene.millisToAcquire("lock");

        assertThat(scene.millisToAcquire("lock")).isEqualTo(200);
    }

    @Test
    void expiredGrantNeedsNoWaitWhileClocksAreSteady() {
        holdAndFallSilent();
        scene.pass(10_005);

        assertThat(scene.millisToAcquire("lock")).isZero();
    }

    @Test
    void clockStepDelaysOnlyTheNameThatWasHeld() {
        Lease lease = holdAndFallSilent();
        scene.pass(4_000);
        scene.step(3_600_000);

        assertThat(scene.millisToAcquire("other")).isZero();
        scene.assertOutwaits(lease);
    }

    @Test
    void clockStepCostsOnlyTheRestOfTheLease() {
        holdAndFallSilent();
        scene.pass(7_000);
        scene.step(4_000);

        assertThat(scene.millisToAcquire("lock")).isBetween(3_000L, 3_200L);
    }

    @Test
    void vanishedKeyDelaysOtherNamesForTheRestOfTheLongestHold() {
        holdAndFallSilent();
        scene.servers().forEach(server -> server.delete(Resource.lock("lock")));
        scene.giveUpOnce();
        scene.pass(19_000);

        assertThat(scene.millisToAcquire("other")).isBetween(1_000L, 1_200L);
    }

    @Test
    void forcedReleaseDelaysOnlyItsOwnName() {
        Lease lease = holdAndFallSilent();
        scene.force();

        assertThat(scene.millisToAcquire("other")).isZero();
        scene.assertOutwaits(lease);
    }
}
