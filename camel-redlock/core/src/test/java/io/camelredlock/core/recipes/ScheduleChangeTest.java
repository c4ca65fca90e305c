// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.recipes.JobStatus.Event;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Deployments that change the schedule of a nightly job, in virtual time. */
@Tag("thorough")
final class ScheduleChangeTest {

    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration MOMENT = Duration.ofSeconds(20);

    private final ModelCluster cluster = new ModelCluster(3);
    private final Instant midnight = now().truncatedTo(ChronoUnit.DAYS).plus(DAY);
    private final List<Instant> ran = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();

    static Stream<Arguments> changes() {
        return Stream.of(
                Arguments.of("a later hour", dailyAt(5)),
                Arguments.of("an earlier hour", dailyAt(3)),
                Arguments.of("an interval that has the old tick", Schedule.every(Duration.ofMinutes(30))),
                Arguments.of("a period", dailyAt(5).inSlotsOf(Duration.ofMinutes(90))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("changes")
    void aChangeInventsNoTickAndTheNextMissedOneIsCaughtUp(String change, Schedule changed) {
        runAt(4, dailyAt(4));
        goTo(7);

        ScheduledJob deployed = watch(changed);
        Instant due = deployed.status().due().orElseThrow();
        deployed.close();
        assertThat(due).isAfter(now());
        assertThat(ran).containsExactly(hour(4));

        cluster.time().pause(Duration.between(now(), due));
        watch(changed);
        assertThat(events).containsExactly(Event.RAN, Event.RAN);
    }

    @Test
    void schedulesThatKeepDifferingAreWarnedOf() {
        try (CapturedLog log = new CapturedLog()) {
            goTo(7);
            watch(dailyAt(4));
            watch(dailyAt(5));
            assertThat(log.lines()).noneMatch(line -> line.contains("different schedules"));

            cluster.pass(Duration.ofMinutes(5));

            assertThat(log.lines()).anyMatch(line -> line.contains("different schedules"));
        }
    }

    @Test
    void overlappingSchedulesInventNoTickAndTheRemainingOneCounts() {
        runAt(4, dailyAt(4).inSlotsOf(DAY));
        goTo(7);
        ScheduledJob remaining = watch(dailyAt(4));
        watch(dailyAt(4).inSlotsOf(DAY)).close();
        cluster.pass(MOMENT);
        remaining.close();
        assertThat(ran).containsExactly(hour(0));

        goTo(30);
        watch(dailyAt(4));

        assertThat(ran).containsExactly(hour(0), hour(28));
    }

    @Test
    void aTickThatHasBegunIsRepeatedUnderItsOldName() {
        goTo(4);
        begin(job(dailyAt(4)), hour(4)).lease().abandon();
        goTo(7);

        watch(dailyAt(5));

        assertThat(ran).containsExactly(hour(4));
        assertThat(events).containsExactly(Event.RAN);
    }

    @ParameterizedTest
    @CsvSource({"4, 1", "3, 0"})
    void aTickWithoutAScheduleMatchesIfItFitsTheSchedule(int oldHour, int caughtUp) {
        goTo(7);
        finishWithoutSchedule(hour(oldHour - 24));

        watch(dailyAt(4));

        assertThat(ran).hasSize(caughtUp);
    }

    @Test
    void aRollBackToAnotherScheduleOutdatesTheMark() {
        runAt(5, dailyAt(5));
        goTo(31);
        finishWithoutSchedule(hour(28));

        watch(dailyAt(5));

        assertThat(ran).containsExactly(hour(5));
    }

    @Test
    void aCatchUpThatTheSchedulerSwallowsDoesNotBlockTheNext() {
        runAt(4, dailyAt(4));
        goTo(30);
        List<Runnable> swallowed = new ArrayList<>();

        job(dailyAt(4)).catchUp(DAY).watch(swallowed::add, run -> {}, () -> true);
        cluster.pass(MOMENT);
        goTo(54);
        cluster.pass(Duration.ofMinutes(1));

        assertThat(swallowed).hasSize(2);
    }

    @Test
    void aBusyMemberKeepsTheLockAfterTwoReleasesThatNobodyUsed() throws Exception {
        ModelCluster strict = new ModelCluster(1, Takeover.STRICT);
        ScheduledJob job = new ScheduledJob(strict.member("busy").redlock(), "report", dailyAt(4));
        List<Runnable> queue = new ArrayList<>();
        List<Long> holders = new ArrayList<>();
        job.watch(queue::add, run -> ran.add(run.tick()), () -> true);

        assertThat(job.runHere(hour(4), run -> ran.add(run.tick()))).isFalse();
        for (int win = 0; win < 3; win++) {
            strict.pass(Duration.ofSeconds(45));
            holders.add(strict.holders("report"));
            if (win < 2) {
                queue.remove(0).run();
            }
        }

        assertThat(holders).containsExactly(0L, 0L, 1L);
        assertThat(queue).as("the task that will run the job").isNotEmpty();
    }

    @Test
    void aStartByHandIsNoChange() {
        runAt(4, dailyAt(4));
        goTo(12);
        job(dailyAt(4)).run(hour(12), Runnable::run, run -> {});
        cluster.pass(MOMENT);
        goTo(30);

        watch(dailyAt(4));

        assertThat(ran).containsExactly(hour(4), hour(28));
    }

    @Test
    void aMemberInATakeoverWaitIsNoRunner() {
        ModelCluster strict = new ModelCluster(1, Takeover.STRICT);
        List<ScheduledJob> jobs = Stream.of("dying", "waiting", "watching")
                .map(id -> new ScheduledJob(
                        strict.member(
                                        id,
                                        RedlockOptions.builder()
                                                .ttl(Duration.ofSeconds(3))
                                                .maxTtl(MOMENT))
                                .redlock(),
                        "report",
                        dailyAt(4)))
                .toList();
        jobs.get(2).watch(null);
        for (ScheduledJob job : jobs.subList(0, 2)) {
            var turn = job.begin(hour(4), job.request(), true);
            strict.pass(Duration.ofSeconds(12));
            assertThat(strict.holders("report")).isOne();
            assertThat(turn).isNotDone();
            assertThat(jobs.get(2).status().runner()).isEmpty();

            strict.pass(MOMENT.multipliedBy(2));
            assertThat(jobs.get(2).status().runner()).isPresent();
            turn.join().orElseThrow().lease().abandon();
        }
    }

    /** The timer stalls, fires its backlog in a burst, jitters and is restarted. */
    @Test
    void everyTickStaysNearItsFiring() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            long interval = 10 + random.nextLong(1L << random.nextInt(4, 28));
            Schedule schedule = Schedule.every(Duration.ofMillis(interval));
            Instant previous = Instant.EPOCH;
            long planned = midnight.toEpochMilli() + random.nextLong(interval);
            long fired = planned;
            for (int firing = 0; firing < 200; firing++) {
                planned = random.nextInt(30) == 0 ? fired + random.nextLong(interval) : planned + interval;
                fired = Math.max(
                        fired, planned + random.nextLong(random.nextInt(15) == 0 ? 5 * interval : interval / 10));
                Instant tick = schedule.tickAt(Instant.ofEpochMilli(fired), previous);
                assertThat(tick.toEpochMilli() - fired)
                        .as("seed %d", seed)
                        .isBetween(1 - interval, Math.min(interval / 10, 60_000));
                assertThat(tick).isAfterOrEqualTo(previous);
                previous = tick;
            }
        }
    }

    private void finishWithoutSchedule(Instant tick) {
        cluster.await(cluster.member("earlier")
                .redlock()
                .marks("oncePerTick", Duration.ofDays(8))
                .writeAsync("report", tick.toEpochMilli()));
    }

    private JobRun begin(ScheduledJob job, Instant tick) {
        return cluster.await(job.begin(tick, job.request(), true), MOMENT).orElseThrow();
    }

    private void runAt(int hour, Schedule schedule) {
        goTo(hour);
        job(schedule).run(schedule.tickAt(now(), Instant.EPOCH), Runnable::run, run -> ran.add(run.tick()));
        cluster.pass(MOMENT);
    }

    private ScheduledJob watch(Schedule schedule) {
        ScheduledJob job = job(schedule).catchUp(Duration.ofHours(6));
        job.watch(tick -> {
            job.run(tick, Runnable::run, run -> ran.add(run.tick()));
            return true;
        });
        cluster.pass(MOMENT);
        return job;
    }

    private ScheduledJob job(Schedule schedule) {
        ScheduledJob job = new ScheduledJob(
                cluster.member("member-" + cluster.time().nanos()).redlock(), "report", schedule);
        job.addListener(events::add);
        return job;
    }

    private static Schedule dailyAt(int hour) {
        Duration time = Duration.ofHours(hour);
        return Schedule.of(after ->
                after.minus(time).truncatedTo(ChronoUnit.DAYS).plus(DAY).plus(time));
    }

    private void goTo(int hour) {
        cluster.time().pause(Duration.between(now(), hour(hour)));
    }

    private Instant hour(int hour) {
        return midnight.plus(Duration.ofHours(hour));
    }

    private Instant now() {
        return Instant.ofEpochMilli(cluster.time().wallMillis());
    }
}
