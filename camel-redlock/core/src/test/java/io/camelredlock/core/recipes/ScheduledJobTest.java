// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.recipes.JobStatus.Event;
import io.camelredlock.core.recipes.JobStatus.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members that come and go around an hourly job, in virtual time. */
final class ScheduledJobTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration MOMENT = Duration.ofSeconds(20);

    private final ModelCluster cluster = new ModelCluster(3);
    private final Instant tick =
            Instant.ofEpochMilli(cluster.time().wallMillis()).plusSeconds(60);
    private final Schedule hourly = Schedule.of(after -> tick.plus(
            HOUR.multipliedBy(Math.floorDiv(after.toEpochMilli() - tick.toEpochMilli(), HOUR.toMillis()) + 1)));
    private final List<Instant> ran = new ArrayList<>();
    private final List<Runnable> hanging = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private Redlock engine = cluster.member("first").redlock();

    private ScheduledJob job() {
        engine = cluster.member("member-" + cluster.time().nanos()).redlock();
        ScheduledJob job = new ScheduledJob(engine, "report", hourly);
        job.addListener(events::add);
        return job;
    }

    private ScheduledJob start(ScheduledJob job) {
        job.start(Runnable::run, run -> ran.add(run.tick()));
        cluster.pass(MOMENT);
        return job;
    }

    /** Begins the tick on a new member, whose lease then expires. */
    private JobRun beginAndVanish(Instant time) {
        ScheduledJob job = job();
        JobRun run = cluster.await(job.begin(time, job.request(), true), MOMENT).orElseThrow();
        run.lease().abandon();
        cluster.pass(MOMENT);
        return run;
    }

    @Test
    void aMemberThatStartsLaterRepeatsTheTickOnceItIsNoLongerInTheFuture() {
        beginAndVanish(tick);
        ScheduledJob later = job();
        later.watch(time -> {
            later.run(time, Runnable::run, run -> ran.add(run.tick()));
            return true;
        });
        cluster.pass(MOMENT);
        assertThat(ran).isEmpty();

        cluster.pass(Duration.ofMinutes(2));

        assertThat(ran).containsExactly(tick);
        assertThat(events).containsExactly(Event.RAN);
    }

    /** The first tick of a long interval lies further back than any mark is kept. */
    @Test
    void theFirstTickOfALongIntervalIsRepeated() {
        Schedule rarely = Schedule.every(Duration.ofDays(10_000));
        Instant first = Instant.ofEpochMilli(rarely.latest(cluster.time().wallMillis()));
        assertThat(first).isBefore(tick.minus(Schedule.LEAST_RETENTION));
        ScheduledJob job = new ScheduledJob(engine, "migration", rarely);
        cluster.await(job.begin(first, job.request(), true), MOMENT)
                .orElseThrow()
                .lease()
                .abandon();
        cluster.pass(MOMENT);

        job.watch(time -> {
            job.run(time, Runnable::run, run -> ran.add(run.tick()));
            return true;
        });
        cluster.pass(MOMENT);

        assertThat(ran).containsExactly(first);
    }

    @Test
    void threeSilentDeathsFailTheTick() {
        cluster.pass(Duration.ofMinutes(1));
        beginAndVanish(tick);
        cluster.await(beginAndVanish(tick).announceStop());
        beginAndVanish(tick);
        beginAndVanish(tick);

        ScheduledJob last = start(job());

        assertThat(ran).isEmpty();
        assertThat(last.status().outcome()).isEqualTo(Outcome.FAILED);
        assertThat(last.status().finished()).contains(tick);
    }

    @Test
    void aReportCountsEvenIfLaterRunsHaveBegun() {
        cluster.pass(Duration.ofMinutes(1));
        JobRun paused = beginAndVanish(tick);
        beginAndVanish(tick);
        beginAndVanish(tick);
        cluster.await(paused.cutOff("this member lost the lock"));

        start(job());

        assertThat(ran).containsExactly(tick);
    }

    @Test
    void aTickThatHasOnlyItsFinishedMarkIsNotRepeated() {
        cluster.pass(Duration.ofMinutes(1));
        beginAndVanish(tick);
        cluster.await(engine.marks("oncePerTick", Duration.ofDays(8)).writeAsync("report", tick.toEpochMilli()));

        start(job().catchUp(HOUR));

        assertThat(ran).isEmpty();
    }

    @Test
    void ticksThatNoMemberFinishedCountOnceWhenTheNextBegins() {
        beginAndVanish(tick);
        cluster.time().pause(HOUR.plusMinutes(55));
        ScheduledJob later = start(job());
        start(job());
        assertThat(ran).isEmpty();
        assertThat(later.status().due()).contains(tick.plus(HOUR));

        cluster.pass(Duration.ofMinutes(10));

        assertThat(ran).containsExactly(tick.plus(HOUR.multipliedBy(2)));
        assertThat(events).containsExactly(Event.DROPPED, Event.DROPPED, Event.RAN);
    }

    @Test
    void catchUpSkipsTheFirstStartAndTicksThatAreTooOld() {
        start(job().catchUp(HOUR)).close();
        cluster.time().pause(Duration.ofMinutes(30));
        start(job().catchUp(Duration.ofMinutes(10))).close();
        assertThat(ran).isEmpty();

        start(job().catchUp(HOUR));

        assertThat(ran).containsExactly(tick);
    }

    @Test
    @Tag("thorough")
    void aRunThatHangsLeavesTheNextTickOverdue() {
        ScheduledJob job = job().start(hanging::add, run -> {});

        cluster.pass(HOUR.plusMinutes(5));

        assertThat(hanging).hasSize(1);
        assertThat(job.status().outcome()).isEqualTo(Outcome.RUNNING);
        assertThat(job.status().due()).contains(tick.plus(HOUR));
    }

    @Test
    void theSampleOfTheManualRunsAtMidnight() {
        Redlock redlock = engine;
        Executor executor = Runnable::run;
        ScheduledJob job = new ScheduledJob(redlock, "report", Schedule.every(Duration.ofDays(1)))
                .start(executor, run -> write(run.tick()));
        Instant midnight = tick.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1));

        cluster.time().pause(Duration.between(tick, midnight));
        cluster.pass(Duration.ofMinutes(3));

        assertThat(ran).containsExactly(midnight);
        assertThat(job.status().finished()).contains(midnight);
    }

    private void write(Instant time) {
        ran.add(time);
    }

    @Test
    void theMarksOutlastTwoIntervalsOfAMonthlyJob() {
        Schedule monthly = Schedule.every(Duration.ofDays(31));

        assertThat(monthly.retention(tick.toEpochMilli()).dividedBy(2)).isGreaterThan(Duration.ofDays(62));
    }
}
