// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.recipes.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which calls count as the second one of a firing. The tasks are scheduled half a minute before a full one. */
final class SecondCallDetectorTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Schedule MINUTELY =
            Schedule.of(after -> after.truncatedTo(ChronoUnit.MINUTES).plus(MINUTE));

    private final Moment scheduled = new Moment(0, Instant.parse("2030-01-01T00:00:30Z"));
    private final Thread scheduler = new Thread(() -> {});
    private final Thread other = new Thread(() -> {});
    private Moment now = scheduled;
    private SecondCallDetector calls = ofCrons(1);

    @Test
    void eachFiringOfACronScheduleHasOneCall() {
        pass(30_000);
        assertThat(callsInARow(3)).containsExactly(true, false, false);
        pass(60_000);
        assertThat(callsInARow(3)).containsExactly(true, false, false);
    }

    @Test
    void aLongFirstCallHidesNoSecondOne() {
        pass(30_000);
        assertThat(call(scheduler, 40_000)).isTrue();
        assertThat(call(scheduler, 1)).isFalse();
    }

    @Test
    void tenantsOnSeveralThreadsAreNoticed() {
        pass(30_000);
        assertThat(calls.enter(scheduler, now)).isTrue();
        pass(5);
        assertThat(calls.enter(other, now)).isFalse();
    }

    @Test
    void aLateFiringMayComeJustBeforeTheNext() {
        pass(89_990);
        assertThat(callsInARow(2)).containsOnly(true);
    }

    @Test
    void twoSchedulesMayCoincide() {
        calls = ofCrons(2);
        pass(30_000);
        assertThat(callsInARow(3)).containsExactly(true, true, false);
    }

    /** Spring has begun to wait before the step, so its next firing comes on time by the other clock. */
    @ParameterizedTest
    @ValueSource(longs = {-3_600_000, -60_000, -300, 300, 3_600_000})
    void aStepOfTheClockIsNoSecondCall(long step) {
        pass(30_000);
        assertThat(call(scheduler, 59_500)).isTrue();
        now = new Moment(now.nanos(), now.wall().plusMillis(step));
        pass(500);
        assertThat(call(scheduler, 1)).isTrue();
    }

    @Test
    void aFixedRateMakesUpForItsBacklogAndNoMore() {
        calls = new SecondCallDetector(scheduled, DueFirings.ofInterval(scheduled, MINUTE, MINUTE), Duration.ZERO);
        pass(200_000);
        assertThat(callsInARow(4)).containsExactly(true, true, true, false);
    }

    @Test
    void aFixedDelayHasOneCallAfterEachPause() {
        calls = new SecondCallDetector(scheduled, (from, to) -> 0, MINUTE);
        for (int firing = 0; firing < 2; firing++) {
            assertThat(call(scheduler, 600_000)).isTrue();
            assertThat(call(scheduler, 1)).isFalse();
            pass(60_000);
        }
    }

    @Test
    void callsByHandAreNoFirings() {
        assertThat(callsInARow(3)).containsOnly(true);
        pass(30_000);
        assertThat(calls.enter(scheduler, now)).isTrue();
        pass(500);
        assertThat(List.of(call(other, 1), call(other, 1))).containsOnly(true);
        calls.leave(scheduler, now);
        pass(5_000);
        assertThat(callsInARow(2)).containsOnly(true);
    }

    @Test
    void aRetryHasACallOfItsOwn() {
        pass(30_000);
        assertThat(call(scheduler, 1)).isTrue();
        calls.allowExtraCall();
        assertThat(callsInARow(2)).containsExactly(true, false);
    }

    private SecondCallDetector ofCrons(int count) {
        List<DueFirings> crons = Stream.generate(() -> DueFirings.ofCron(MINUTELY, scheduled))
                .limit(count)
                .toList();
        return new SecondCallDetector(scheduled, DueFirings.sum(crons), Duration.ZERO);
    }

    private List<Boolean> callsInARow(int count) {
        return Stream.generate(() -> call(scheduler, 5)).limit(count).toList();
    }

    private boolean call(Thread caller, long millis) {
        boolean isFirst = calls.enter(caller, now);
        if (isFirst) {
            pass(millis);
            calls.leave(caller, now);
        }
        return isFirst;
    }

    private void pass(long millis) {
        now = new Moment(now.nanos() + millis * 1_000_000, now.wall().plusMillis(millis));
    }
}
