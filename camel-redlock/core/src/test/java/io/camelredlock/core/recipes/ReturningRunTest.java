// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.model.BlockingCall;
import io.camelredlock.core.recipes.JobStatus.Event;
import io.camelredlock.core.recipes.JobStatus.Outcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A task returns after an outage has ended its lease. Its tick is done, unless it may have left work undone. */
final class ReturningRunTest extends HourlyJobScene {

    enum OtherRun {
        WAITS_FOR_A_THREAD,
        WORKS,
        ENDS_IN_THE_OUTAGE
    }

    @ParameterizedTest
    @EnumSource
    void theLossOfAnotherJobIsNoReasonToRepeat(OtherRun state) {
        Member worker = new Member("worker");
        ScheduledJob another = new ScheduledJob(worker.engine, "another", Schedule.every(HOUR));
        JobRun other = cluster.await(another.begin(tick, another.request(), true), MINUTE)
                .orElseThrow();
        if (state != OtherRun.WAITS_FOR_A_THREAD) {
            other.keepOthersOut();
        }

        worker.work(List.of(), run -> {
            worker.links.forEach(link -> link.down(true));
            if (state == OtherRun.ENDS_IN_THE_OUTAGE) {
                other.succeed();
            }
            play(Outage.LONG_RESTART);
            assertThat(run.peekLoss()).isPresent();
        });
        cluster.pass(MINUTE);

        assertThat(events).containsExactly(Event.RAN);
    }

    /** No scheduler fires such a tick again, so only a repeat of its caller can finish it. */
    @Test
    void aTaskIsCutOffWithATickThatItHasBegunItself() {
        Member worker = new Member("worker");
        ScheduledJob tenant = new ScheduledJob(worker.engine, "north", Schedule.UNKNOWN);

        worker.work(List.of(), run -> {
            JobRun part = cluster.await(tenant.begin(tick, tenant.request(), false), MINUTE)
                    .orElseThrow();
            part.keepOthersOut();
            play(Outage.HANG);
            cluster.await(part.cutOff("it has lost its lock"), MINUTE);
        });
        cluster.pass(MINUTE);

        assertThat(events).containsExactly(Event.FAILED);
    }

    /** In neither case does an acquisition of the engine fail by itself. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTaskThatGivesUpAWaitOrCannotReadAKeyIsCutOff(boolean waits) {
        Member worker = new Member("worker");
        Once mails = new Once(worker.engine, "mails");

        worker.work(List.of(), run -> {
            worker.links.forEach(link -> link.down(true));
            if (waits) {
                worker.engine.acquireAsync(worker.engine.request("customer")).cancel(true);
            } else {
                cluster.awaitFailure(BlockingCall.begin(cluster.time(), () -> mails.isDone("ann")));
            }
            play(Outage.LONG_RESTART);
        });
        cluster.pass(MINUTE);

        assertThat(events).containsExactly(Event.FAILED);
    }

    @ParameterizedTest
    @CsvSource({"LONG_RESTART, 0", "LONG_RESTART, 30", "EMPTY_RESTART, 0", "EMPTY_RESTART, 30"})
    void aRunThatEndsLongBeforeRedisReturnsIsDone(Outage outage, long secondsInOutage) {
        Member worker = new Member("worker");
        Member other = new Member("other");

        worker.work(List.of(other), run -> {
            List.of(worker, other).forEach(member -> member.links.forEach(link -> link.down(true)));
            cluster.pass(Duration.ofSeconds(secondsInOutage));
        });
        cluster.pass(MINUTE.multipliedBy(5));
        play(outage);
        cluster.pass(MINUTE);

        assertThat(other.hasBegun()).isFalse();
        assertThat(other.job.status().outcome()).isEqualTo(Outcome.SUCCEEDED);
        assertThat(cluster.holders("report")).isZero();
    }
}
