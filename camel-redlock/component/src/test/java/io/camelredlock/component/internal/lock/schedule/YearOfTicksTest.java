// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.recipes.JobStatus;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TimeZone;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quartz.CronExpression;

/** A year of the firings of Quartz and Spring in virtual time, with a punctual, a late and a paused member. */
@Tag("slow")
@Tag("lengthy")
final class YearOfTicksTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UTC",
                "Europe/Berlin",
                "Europe/London",
                "America/New_York",
                "America/Santiago",
                "America/Havana",
                "Australia/Lord_Howe",
                "Pacific/Chatham",
                "Asia/Kolkata",
                "Africa/Cairo"
            })
    void eachFiringRunsOnce(String zone) throws ParseException {
        for (String cron : List.of("0 30 2 * * ?", "0 0 1 * * ?", "0 0 0 ? * SUN", "0 30 2 1 * ?")) {
            CronExpression quartz = new CronExpression(cron);
            quartz.setTimeZone(TimeZone.getTimeZone(zone));
            Schedule ofQuartz = QuartzSchedule.cron(cron, TimeZone.getTimeZone(zone));
            runYear(
                    ofQuartz,
                    after -> quartz.getTimeAfter(Date.from(after)).toInstant(),
                    fired -> ofQuartz.latest(fired).orElseThrow());

            var spring = org.springframework.scheduling.support.CronExpression.parse(cron);
            UnaryOperator<Instant> next = after -> Objects.requireNonNull(spring.next(after.atZone(ZoneId.of(zone))))
                    .toInstant();
            Schedule ofSpring = Schedule.of(next);
            // Spring computes the next firing from the end of the job, and names 01:00 twice on Lord Howe Island.
            runYear(
                    ofSpring,
                    due -> next.apply(due.plus(Duration.ofHours(next.apply(due).isAfter(due) ? 0 : 2))),
                    ofSpring::scheduledTime);
        }
    }

    private static void runYear(Schedule schedule, UnaryOperator<Instant> scheduler, UnaryOperator<Instant> naming) {
        ModelCluster cluster = new ModelCluster(1);
        List<JobStatus.Event> events = new ArrayList<>();
        List<ScheduledJob> jobs = Stream.of("punctual", "late", "paused")
                .map(id -> new ScheduledJob(cluster.member(id).redlock(), "report", schedule))
                .toList();
        jobs.forEach(job -> job.addListener(events::add));
        List<Instant> fired = new ArrayList<>();
        List<Instant> ran = new ArrayList<>();
        Random random = new Random(1);
        Instant end = now(cluster).plus(Duration.ofDays(366));
        for (Instant due = scheduler.apply(now(cluster)); due.isBefore(end); due = scheduler.apply(due)) {
            fired.add(due);
            long gap = Duration.between(due, scheduler.apply(due)).toSeconds();
            long[] delays = {0, 60 + random.nextInt(240), 400 + random.nextLong(gap * 3 / 4)};
            // On some days the punctual member is down, or the late one too.
            for (int member = random.nextInt(3); member < 3; member++) {
                cluster.time().pause(Duration.between(now(cluster), due.plusSeconds(delays[member])));
                jobs.get(member).run(naming.apply(now(cluster)), Runnable::run, run -> ran.add(run.tick()));
                cluster.pass(Duration.ofSeconds(1));
            }
        }
        assertThat(ran).isEqualTo(fired);
        assertThat(events).containsOnly(JobStatus.Event.RAN);
    }

    private static Instant now(ModelCluster cluster) {
        return Instant.ofEpochMilli(cluster.time().wallMillis());
    }

    @Test
    void twoNightsInOneSlotAreNoticedWithoutASchedule() {
        SlotCollisionWarning slots = new SlotCollisionWarning("report");

        assertThat(Stream.of("03-28T00:30", "03-28T00:31", "03-29T00:30", "03-29T23:30", "03-30T23:30")
                        .filter(time -> slots.checkUnforeseenFiring(
                                Instant.parse("2026-" + time + ":00Z").toEpochMilli(),
                                Duration.ofDays(1).toMillis())))
                .containsExactly("03-29T23:30");
    }

    @Test
    void aTimerThatJittersAroundTheEndOfASlotSkipsNoFiring() {
        TickNaming times = new TickNaming();

        assertThat(Stream.of(9_970L, 11_010L, 11_970L, 12_970L).map(fired -> times.nextSlot(fired, 1_000)))
                .doesNotHaveDuplicates()
                .isSorted();
    }

    @Test
    void aPeriodOfADaySharesASlotWhenSummerTimeBegins() {
        Schedule nightly = QuartzSchedule.cron("0 0 1 * * ?", TimeZone.getTimeZone("Europe/Berlin"));

        assertThat(nightly.inSlotsOf(Duration.ofHours(24)).sharedSlot(Instant.parse("2026-01-01T00:00:00Z")))
                .contains(Instant.parse("2026-03-29T23:00:00Z"));
    }
}
