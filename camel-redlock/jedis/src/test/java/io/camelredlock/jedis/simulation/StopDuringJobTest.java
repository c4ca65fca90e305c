// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static io.camelredlock.jedis.simulation.FailoverScene.MAX_TTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelGroup.Kind;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.jedis.simulation.FailoverScene.Contender;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that stops while its job runs leaves that lock to expire, but is no crashed member to the roll call. */
@ExtendWith(MutedLog.class)
class StopDuringJobTest {

    /** Enough for a roll call, and less than a ttl or any takeover wait. */
    private static final long SOON = 2_500;

    @ParameterizedTest
    @ValueSource(strings = {"SENTINEL", "ADDRESS"})
    void theNextMemberWaitsOnlyForTheLockOfThatJob(String kind) {
        FailoverScene scene = new FailoverScene(Kind.valueOf(kind), 1);
        Contender worker = scene.join(Takeover.ROLL_CALL);
        scene.pass(SOON);
        ScheduledJob job = new ScheduledJob(worker.engine(), "report", Schedule.every(Duration.ofDays(1)));
        var run = job.begin(Instant.EPOCH, job.request(), true);
        scene.pass(100);
        run.getNow(Optional.empty()).orElseThrow().keepOthersOut();

        worker.stop();
        Contender next = scene.join(Takeover.ROLL_CALL).acquire(MAX_TTL);
        var repeat = next.engine().acquireAsync(job.request());
        scene.pass(SOON);

        assertThat(next.holds()).isTrue();
        assertThat(repeat).isNotDone();
        scene.pass(MAX_TTL.toMillis());
        assertThat(repeat.getNow(Optional.empty())).isPresent();
    }
}
