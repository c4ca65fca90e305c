// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.internal.takeover.InfoLog;
import io.camelredlock.core.model.BlockingCall;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.recipes.JobStatus.Event;
import io.camelredlock.core.services.Pauses;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator pauses a job that fires every minute, in virtual time. */
final class PausedJobTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final ModelCluster cluster = new ModelCluster(3);
    private final Schedule minutely =
            Schedule.of(after -> after.truncatedTo(ChronoUnit.MINUTES).plus(MINUTE));
    private final Instant zero = minutely.next(now()).orElseThrow();
    private final Pauses operator = engine().pauses();
    private final List<Instant> ran = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private final CapturedLog log = new CapturedLog();

    @AfterEach
    void releaseLog() {
        log.close();
    }

    private Instant now() {
        return Instant.ofEpochMilli(cluster.time().wallMillis());
    }

    private Instant second(int number) {
        return zero.plusSeconds(number);
    }

    private void passUntil(int second) {
        cluster.pass(Duration.between(now(), second(second)));
    }

    private Redlock engine() {
        Redlock engine = cluster.member(
                        "member-" + cluster.servers().get(0).links().size())
                .redlock();
        engine.pauses().start(() -> {});
        return engine;
    }

    private ScheduledJob job(Schedule schedule) {
        ScheduledJob job = new ScheduledJob(engine(), "report", schedule).catchUp(Duration.ofHours(1));
        job.addListener(events::add);
        return job;
    }

    private ScheduledJob start(Schedule schedule) {
        return job(schedule).start(Runnable::run, run -> ran.add(run.tick()));
    }

    private CompletableFuture<Optional<JobRun>> fire(ScheduledJob job, int tick) {
        return job.begin(second(tick), job.request(), true);
    }

    private JobRun beginFirst(ScheduledJob job) {
        passUntil(0);
        return cluster.await(fire(job, 0)).orElseThrow();
    }

    private void pauseAt(int second, @Nullable Duration duration) {
        passUntil(second);
        cluster.await(
                BlockingCall.begin(cluster.time(), () -> operator.pause("report", "maintenance", "ann", duration)));
    }

    private void resumeAt(int second) {
        passUntil(second);
        cluster.await(BlockingCall.begin(cluster.time(), () -> operator.resume("report")));
    }

    private List<String> warnings() {
        return log.lines().stream().filter(line -> line.contains("WARN")).toList();
    }

    @ParameterizedTest
    @CsvSource({"cron,true", "cron,false", "interval,true", "delay,true"})
    void ticksInAPauseAreNeitherDroppedNorOverdueNorCaughtUp(String kind, boolean isResumed) {
        Schedule schedule = switch (kind) {
            case "cron" -> minutely;
            case "interval" -> Schedule.every(MINUTE);
            default -> Schedule.withFixedDelay(MINUTE);
        };
        ScheduledJob job = start(schedule);
        pauseAt(10, isResumed ? Duration.ofDays(1) : Duration.ofSeconds(250));
        passUntil(250);
        assertThat(job.status().due()).contains(second(300).plusMillis(schedule.slack()));
        if (isResumed) {
            resumeAt(260);
        }
        passUntil(270);
        start(schedule);

        passUntil(310);

        assertThat(ran).containsExactly(second(0), second(300));
        assertThat(events).containsOnly(Event.RAN);
        assertThat(warnings()).isEmpty();
    }

    @Test
    void eachMemberNotesTheFirstSkippedTickOfEachPause() {
        try (InfoLog notes = new InfoLog(SkippedTickLog.class)) {
            start(minutely);
            start(minutely);
            pauseAt(10, null);
            pauseAt(70, Duration.ofHours(1));
            resumeAt(130);
            pauseAt(190, null);
            passUntil(310);

            assertThat(notes.lines()).hasSize(4).allMatch(line -> line.contains("INFO"));
            assertThat(notes.lines().subList(0, 2)).allMatch(line -> line.contains("Skipped tick " + second(60)));
            assertThat(notes.lines().subList(2, 4)).allMatch(line -> line.contains("Skipped tick " + second(240)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"by hand", "no schedule", "no scheduler"})
    void warnsOnceOfTicksThatRunAgainCannotRepeat(String why) {
        ScheduledJob job = job(why.equals("no schedule") ? Schedule.UNKNOWN : minutely);
        job.watch(why.equals("no scheduler") ? null : tick -> true);
        JobRun run = beginFirst(job);
        cluster.await(run.succeed().thenRun(run.lease()::releaseAsync));
        pauseAt(10, null);

        for (int tick : List.of(60, 120, 180)) {
            passUntil(tick);
            boolean isScheduled = tick == 60 || !why.equals("by hand");
            assertThat(cluster.await(job.begin(second(tick), job.request(), isScheduled)))
                    .isEmpty();
        }

        assertThat(warnings()).singleElement().asString().contains("report", "runAgain cannot repeat");
    }

    @Test
    void aTickThatAnotherMemberRunsIsNotLoggedAsSkipped() {
        beginFirst(job(Schedule.UNKNOWN));
        pauseAt(1, null);

        assertThat(cluster.await(fire(job(Schedule.UNKNOWN), 0))).isEmpty();
        assertThat(warnings()).isEmpty();
    }

    @Test
    void thePauseOfTheWholeSkipsAPartThatWaitsAndThatOfANewMember() {
        passUntil(0);
        JobRun run = cluster.await(firePartOnNewMember(0)).orElseThrow();
        passUntil(60);
        CompletableFuture<Optional<JobRun>> waiting = firePartOnNewMember(60);
        pauseAt(70, null);
        cluster.await(run.succeed().thenRun(run.lease()::releaseAsync));

        assertThat(cluster.await(waiting)).isEmpty();
        assertThat(cluster.await(firePartOnNewMember(60))).isEmpty();
        resumeAt(80);
        assertThat(cluster.await(firePartOnNewMember(60))).isPresent();
    }

    private CompletableFuture<Optional<JobRun>> firePartOnNewMember(int tick) {
        Redlock engine = engine();
        ScheduledJob part = new ScheduledJob(engine, "report-north", Schedule.UNKNOWN);
        return part.beginAsPartOf(new ScheduledJob(engine, "report", minutely), second(tick), part.request(), false);
    }

    @Test
    void aRunCountsAsWorkEvenWithoutItsLock() {
        ScheduledJob job = job(minutely);
        JobRun run = beginFirst(job);
        run.lease().abandon();
        passUntil(10);
        JobRun repeat = cluster.await(fire(job, 0)).orElseThrow();

        cluster.await(repeat.succeed());
        assertThat(job.isRunningHere()).isTrue();

        cluster.await(run.cutOff("this member lost the lock"));
        assertThat(job.isRunningHere()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTickThatWaitsForTheLockIsSkippedAndLogged(boolean runOutlastsPause) {
        JobRun run = beginFirst(job(Schedule.UNKNOWN));
        passUntil(60);
        CompletableFuture<Optional<JobRun>> waiting = fire(job(Schedule.UNKNOWN), 60);
        pauseAt(70, null);
        if (runOutlastsPause) {
            resumeAt(80);
        }

        cluster.await(run.succeed().thenRun(run.lease()::releaseAsync));

        assertThat(cluster.await(waiting)).isEmpty();
        assertThat(warnings()).singleElement().asString().contains("Skipped tick " + second(60));
    }

    @Test
    void aTickThatAllMembersMissedBeforeThePauseIsSkippedAndLogged() {
        ScheduledJob first = start(minutely);
        passUntil(10);
        first.close();
        pauseAt(70, null);
        start(minutely);
        resumeAt(80);

        passUntil(130);

        assertThat(ran).containsExactly(second(0), second(120));
        assertThat(warnings()).singleElement().asString().contains("Skipped tick " + second(60));
    }

    @ParameterizedTest
    @CsvSource({"40,0,60", "70,,120"})
    void aCutOffRunIsRepeatedAfterwardsUnlessItsNextTickHasPassed(int end, @Nullable Integer repeated, int next) {
        JobRun run = beginFirst(job(minutely));
        pauseAt(10, null);
        run.lease().abandon();
        start(minutely);
        passUntil(end - 1);
        assertThat(ran).isEmpty();

        resumeAt(end);
        passUntil(next + 10);

        assertThat(ran)
                .isEqualTo(Stream.of(repeated, next)
                        .filter(Objects::nonNull)
                        .map(this::second)
                        .toList());
    }

    @Test
    void aSchedulerThatFiresLateDoesNotRunASkippedTick() {
        pauseAt(10, MINUTE);
        passUntil(80);

        assertThat(cluster.await(fire(job(minutely), 60))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"interval", "named by the application", "by hand"})
    void aFiringAfterThePauseRunsEvenIfItsTickHasAnEarlierName(String kind) {
        ScheduledJob job = job(
                kind.equals("interval") ? Schedule.every(MINUTE) : minutely.withGapsIf(() -> kind.startsWith("named")));
        pauseAt(10, MINUTE);
        passUntil(80);

        assertThat(cluster.await(job.begin(second(60), job.request(), !kind.equals("by hand"))))
                .isPresent();
    }

    @Test
    void aMemberThatCannotReadThePausesRunsNothingAndReportsTheJobAsOverdue() {
        ScheduledJob job = start(minutely);
        passUntil(10);
        cluster.servers()
                .forEach(server ->
                        server.links().forEach(link -> link.refuse(command -> command.verb() == Verb.PAUSES)));

        passUntil(130);

        assertThat(ran).containsExactly(second(0));
        assertThat(job.status().due()).contains(second(60));
    }

    @Test
    void aMemberThatDoesNotFollowThePausesNeverAsksForThem() {
        ModelCluster.Member member = cluster.member("unaware");
        member.links().forEach(link -> link.refuse(command -> command.verb() == Verb.PAUSES));
        pauseAt(10, null);

        new ScheduledJob(member.redlock(), "report", minutely).start(Runnable::run, run -> ran.add(run.tick()));
        passUntil(70);

        assertThat(ran).containsExactly(second(60));
    }
}
