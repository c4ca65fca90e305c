// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.lock.schedule.TickSource;
import io.camelredlock.component.internal.support.engine.FeatureCounters;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.Navigate;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.quartz.QuartzComponent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.quartz.CronScheduleBuilder;
import org.quartz.ScheduleBuilder;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.SimpleScheduleBuilder;
import org.quartz.TriggerBuilder;
import org.quartz.TriggerKey;
import org.quartz.impl.calendar.HolidayCalendar;

/** What the step learns from Camel's schedulers and routes, also when they change. */
@Tag("camel-contract")
@Tag("slow")
final class TickSourcesIT extends TwoTickingContexts {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private static final TimeZone UTC = TimeZone.getTimeZone("UTC");
    private static final TriggerKey KEY = new TriggerKey("report", "jobs");
    private static final Duration DAY = Duration.ofDays(1);

    private final Instant due = Instant.now().minus(2, ChronoUnit.HOURS).truncatedTo(ChronoUnit.SECONDS);
    private final String nightly =
            "quartz:jobs/report?trigger.timeZone=UTC&cron=" + cronAt(due).replace(' ', '+');

    @Test
    void eachSchedulerTellsItsSchedule() throws Exception {
        String cron = "0+0+0+1+1+?";
        first.start(TestRoutes.of(r -> Stream.of(
                        "quartz:a?cron=" + cron,
                        "cron:b?schedule=" + cron,
                        "scheduler:c?scheduler=quartz&scheduler.cron=" + cron,
                        "scheduler:d?scheduler=spring&scheduler.cron=" + cron,
                        "timer:e?period=1h",
                        "scheduler:f?delay=3600000",
                        "quartz:g?trigger.repeatInterval=3600000")
                .forEach(uri -> r.from(uri).stop())));
        Instant newYear =
                LocalDate.of(2040, 1, 1).atStartOfDay(ZoneId.systemDefault()).toInstant();

        List<TickSource> sources = first.context.getRoutes().stream()
                .map(route -> TickSource.of(route).orElseThrow().refreshed(System.currentTimeMillis()))
                .toList();

        assertThat(sources).filteredOn(source -> source.interval() == 3_600_000).hasSize(3);
        assertThat(sources)
                .filteredOn(source -> source.interval() == 0)
                .hasSize(4)
                .allSatisfy(source ->
                        assertThat(source.schedule().next(newYear.minus(DAY))).contains(newYear));
    }

    @Test
    void catchUpLeavesOutADayThatTheCalendarExcludes() throws Exception {
        startAfter(due.minus(DAY));
        HolidayCalendar holidays = new HolidayCalendar(UTC);
        holidays.addExcludedDate(Date.from(due));
        quartz().addCalendar("holidays", holidays, true, true);

        RouteBuilder.addRoutes(
                first.context,
                r -> r.from(nightly + "&trigger.calendarName=holidays")
                        .to(step + "&catchUp=6h")
                        .process(shortWork()));

        awaitDue(due.plus(DAY));
        assertThat(work.entries()).isEmpty();
    }

    @Test
    void aRemovedPeriodDoesNotRepeatTheNight() throws Exception {
        startAfter(due.truncatedTo(ChronoUnit.DAYS));

        RouteBuilder.addRoutes(
                first.context, r -> r.from(nightly).to(step + "&catchUp=6h").process(shortWork()));

        awaitDue(due.plus(DAY));
        assertThat(work.entries()).isEmpty();
    }

    @Test
    void theJobFollowsACalledRouteThatGainsCatchUp() throws Exception {
        startAfter(due.minus(DAY));
        RouteBuilder.addRoutes(first.context, r -> {
            r.from("direct:report").routeId("report").to(step).process(shortWork());
            r.from("direct:byHand").to(step);
            r.from(nightly).to("direct:report");
        });
        awaitDue(due);

        RouteBuilder.addRoutes(
                first.context,
                r -> r.from("direct:report")
                        .routeId("report")
                        .to(step + "&catchUp=6h")
                        .process(shortWork()));

        soon().untilAsserted(() -> assertThat(work.entries()).hasSize(1));
    }

    @Test
    void theJobFollowsATriggerThatTheApplicationReplaces() throws Exception {
        first.start(TestRoutes.of(r -> r.from(nightly).to(step + "&catchUp=6h").process(shortWork())));
        awaitDue(due.plus(DAY));
        Instant later = due.plus(Duration.ofHours(1));

        reschedule(CronScheduleBuilder.cronSchedule(cronAt(later)).inTimeZone(UTC));
        awaitDue(later.plus(DAY));
        assertThat(work.entries()).isEmpty();
        assertThat(count(first, FeatureCounters.Event.TICK_DROPPED)).isZero();

        reschedule(SimpleScheduleBuilder.simpleSchedule()
                .withIntervalInMilliseconds(300)
                .repeatForever());
        soon().until(() -> work.entries().size() >= 3);
        assertThat(work.entries()).doesNotHaveDuplicates().allMatch(tick -> Long.parseLong(tick) % 300 == 0);
    }

    @Test
    void aRouteThatClearsItsExchangeKeepsTheTickAndFreesTheQuartzThread() throws Exception {
        first.start(TestRoutes.of(r -> r.from(nightly)
                .removeProperties("*")
                .removeHeaders("*")
                .to(step)
                .process(longWork())));
        awaitDue(due.plus(DAY));
        try (Lease taken = first.component()
                .redlock()
                .acquire(first.component()
                        .redlock()
                        .request(name)
                        .autoExtend(true)
                        .timeout(DAY))
                .orElseThrow()) {
            quartz().triggerJob(quartz().getTrigger(KEY).getJobKey());
            awaitWaiter(first);
            soon().until(() -> quartz().getCurrentlyExecutingJobs().isEmpty());
        }
        workMayEnd.countDown();
        soon().until(() -> work.entries().size() == 2);
        first.awaitFree(name);
        String byHand = work.entries().get(0);
        assertThat(byHand).doesNotStartWith(String.valueOf(due.toEpochMilli()));

        admin().runAgain(name);

        soon().until(() -> work.count(byHand) == 2);
    }

    /** A step that counts who looks into it. */
    private record Probe(AtomicInteger walks) implements Processor, Navigate<Processor> {

        @Override
        public void process(Exchange exchange) {}

        @Override
        public boolean hasNext() {
            return false;
        }

        @Override
        public List<Processor> next() {
            if (StackWalker.getInstance()
                    .walk(frames -> frames.anyMatch(
                            frame -> frame.getClassName().startsWith("io.camelredlock.component.internal.")))) {
                walks.incrementAndGet();
            }
            return List.of();
        }
    }

    @Test
    void manyJobsWalkARouteOnceAndStartNoThreadsOfTheirOwn() throws Exception {
        AtomicInteger walks = new AtomicInteger();
        first.context.getExecutorServiceManager().setThreadNamePattern(name + " #name#");
        first.start(TestRoutes.of(r -> {
            r.from("direct:shared").process(new Probe(walks));
            IntStream.range(0, 50)
                    .forEach(job -> r.from("timer:all?period=1h&delay=" + (3_600_000 + job))
                            .to("direct:shared")
                            .to("redlock:" + name + job + "?operation=oncePerTick"));
        }));

        soon().until(() -> admin().overview().toString().split("name=" + name, -1).length > 50);

        assertThat(walks).hasValue(1);
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getName().equals(name + " RedlockRoutes"))
                .hasSizeBetween(1, 5);
    }

    /** Starts a member without routes, and leaves a finished tick that is stored without its schedule. */
    private void startAfter(Instant finished) throws Exception {
        Redlock engine = first.start(TestRoutes.of(r -> {})).component().redlock();
        engine.marks("oncePerTick", Duration.ofDays(8)).timeout(DAY).write(name, finished.toEpochMilli());
    }

    private void reschedule(ScheduleBuilder<?> schedule) throws SchedulerException {
        quartz().rescheduleJob(
                        KEY,
                        TriggerBuilder.newTrigger()
                                .withIdentity(KEY)
                                .withSchedule(schedule)
                                .build());
    }

    private void awaitDue(Instant time) {
        soon().untilAsserted(() ->
                assertThat(admin().overview().toString()).contains("outcome=unknown, runner=, due=" + time));
    }

    private RedlockAdmin admin() {
        return new RedlockAdmin(first.context, null, "a test");
    }

    private Scheduler quartz() {
        return first.context.getComponent("quartz", QuartzComponent.class).getScheduler();
    }

    private static String cronAt(Instant time) {
        return DateTimeFormatter.ofPattern("s m H '* * ?'", Locale.ROOT).format(time.atZone(ZoneOffset.UTC));
    }
}
