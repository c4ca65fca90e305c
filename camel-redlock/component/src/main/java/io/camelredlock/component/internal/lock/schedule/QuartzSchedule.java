// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.schedule;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.core.recipes.Schedule;
import java.text.ParseException;
import java.text.SimpleDateFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TimeZone;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.component.quartz.CamelJob;
import org.apache.camel.component.quartz.QuartzEndpoint;
import org.apache.camel.component.quartz.QuartzMessage;
import org.apache.camel.pollconsumer.quartz.QuartzScheduledPollConsumerScheduler;
import org.jspecify.annotations.Nullable;
import org.quartz.Calendar;
import org.quartz.CronExpression;
import org.quartz.CronTrigger;
import org.quartz.JobExecutionContext;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.SimpleTrigger;
import org.quartz.Trigger;
import org.quartz.TriggerKey;
import org.quartz.impl.JobExecutionContextImpl;
import org.quartz.spi.OperableTrigger;
import org.quartz.spi.TriggerFiredBundle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells when Quartz fires one route, from its trigger and calendar. A {@code oncePerTick} step needs those times to
 * name a tick alike on all members, and to notice one that all have missed. It starts from the route's options, because
 * the scheduler has no trigger yet for a route that starts later, and then follows the scheduler. It keeps a copy,
 * because the scheduler may have to ask a database. Loaded only for a route on Quartz. Thread-safe.
 */
@SuppressWarnings("JavaUtilDate") // Quartz knows no other type
final class QuartzSchedule {

    private static final Logger LOG = LoggerFactory.getLogger(QuartzSchedule.class);
    private static final long DEFAULT_INTERVAL = 1_000;
    private static final long EARLY_MILLIS = 20;
    private static final long LONGEST_STRIDE = Duration.ofHours(1).toMillis();
    private static final int MOST_EXCLUDED = 5_000;

    private final Supplier<@Nullable Scheduler> schedulers;
    private final @Nullable TriggerKey key;
    private final Map<String, Object> options;
    private final long startDelay;
    private volatile Timing timing;
    private volatile long lastSeen = -1;

    /** When a trigger fires. It has either fire times or an interval, or neither if it fires once. */
    private record Timing(
            @Nullable Function<Date, @Nullable Date> times,
            long interval,
            boolean isLimited,
            @Nullable Calendar calendar,
            long start,
            long end) {

        static Timing of(Trigger trigger, @Nullable Calendar calendar, long start) {
            long end = trigger.getEndTime() == null
                    ? Long.MAX_VALUE
                    : trigger.getEndTime().getTime();
            if (trigger instanceof SimpleTrigger simple) {
                return every(simple.getRepeatInterval(), simple.getRepeatCount())
                        .within(calendar, start, end);
            }
            // Asks a bare cron expression, because the trigger itself knows no fire time before this member created it.
            Function<Date, @Nullable Date> times = trigger instanceof CronTrigger cron
                    ? parse(cron.getCronExpression(), cron.getTimeZone())::getTimeAfter
                    : trigger::getFireTimeAfter;
            return new Timing(times, 0, false, calendar, start, end);
        }

        static Timing every(long interval, long repeats) {
            return new Timing(null, repeats == 0 ? 0 : interval, repeats > 0, null, 0, Long.MAX_VALUE);
        }

        static Timing cron(String text, TimeZone zone) {
            return new Timing(parse(text, zone)::getTimeAfter, 0, false, null, 0, Long.MAX_VALUE);
        }

        Timing within(@Nullable Calendar days, long from, long until) {
            return new Timing(times, interval, isLimited, days, from, until);
        }

        boolean hasGaps() {
            return isLimited || calendar != null || start > 0 || end < Long.MAX_VALUE;
        }

        boolean includes(long time) {
            return start <= time && time <= end && (calendar == null || calendar.isTimeIncluded(time));
        }

        /**
         * Returns the next fire time that the calendar allows. It takes growing strides through a holiday, so a
         * frequent job may fall due up to an hour late, but never early.
         */
        @Nullable
        Instant next(Instant after) {
            long first = Math.max(after.toEpochMilli(), start - 1);
            long from = first;
            for (int excluded = 0; times != null && excluded < MOST_EXCLUDED; excluded++) {
                Date next = times.apply(new Date(from));
                if (next == null || next.getTime() > end) {
                    return null;
                }
                if (includes(next.getTime())) {
                    return next.toInstant();
                }
                first = excluded == 0 ? next.getTime() : first;
                from = next.getTime() + Math.min((next.getTime() - first) / 20, LONGEST_STRIDE - 1);
            }
            return null;
        }
    }

    private QuartzSchedule(
            Supplier<@Nullable Scheduler> schedulers,
            @Nullable TriggerKey key,
            Map<String, Object> options,
            long startDelay,
            Timing timing) {
        this.schedulers = schedulers;
        this.key = key;
        this.options = options;
        this.startDelay = startDelay;
        this.timing = timing;
    }

    static QuartzSchedule ofEndpoint(Endpoint source) {
        QuartzEndpoint endpoint = (QuartzEndpoint) source;
        Map<String, Object> options = Objects.requireNonNullElse(endpoint.getTriggerParameters(), Map.of());
        Timing timing = configured(endpoint.getCron(), TimeZone.getDefault(), endpoint.getCustomCalendar(), options);
        return new QuartzSchedule(
                endpoint.getComponent()::getScheduler,
                endpoint.getTriggerKey(),
                options,
                endpoint.getTriggerStartDelay(),
                timing);
    }

    /**
     * Returns the schedule of a poller that has a Quartz scheduler with a cron expression. It can follow the trigger
     * only with the option {@code triggerId}, because a poller does not tell the name of its trigger otherwise.
     */
    static Optional<QuartzSchedule> ofPoller(Object scheduler) {
        if (!(scheduler instanceof QuartzScheduledPollConsumerScheduler poller) || poller.getCron() == null) {
            return Optional.empty();
        }
        Map<String, Object> options = Objects.requireNonNullElse(poller.getTriggerParameters(), Map.of());
        TriggerKey key =
                poller.getTriggerId() == null ? null : new TriggerKey(poller.getTriggerId(), poller.getTriggerGroup());
        Timing timing = configured(poller.getCron().replace('+', ' '), poller.getTimeZone(), null, options);
        return Optional.of(new QuartzSchedule(poller::getQuartzScheduler, key, options, 0, timing));
    }

    private static Timing configured(
            @Nullable String cron, TimeZone zone, @Nullable Calendar calendar, Map<String, Object> options) {
        try {
            Object named = options.get("timeZone");
            Timing always = cron == null
                    ? Timing.every(
                            number(options.get("repeatInterval"), DEFAULT_INTERVAL),
                            number(options.get("repeatCount"), -1))
                    : Timing.cron(cron, named == null ? zone : TimeZone.getTimeZone(named.toString()));
            return always.within(calendar, date(options.get("startAt"), 0), date(options.get("endAt"), Long.MAX_VALUE));
        } catch (ParseException | IllegalArgumentException leftToTheScheduler) {
            return Timing.every(0, 0);
        }
    }

    public static Schedule cron(String text, TimeZone zone) {
        return Schedule.of(Timing.cron(text, zone)::next);
    }

    private static CronExpression parse(String text, TimeZone zone) {
        try {
            CronExpression cron = new CronExpression(text);
            cron.setTimeZone(zone);
            return cron;
        } catch (ParseException invalid) {
            throw new IllegalArgumentException("Quartz cannot read the cron expression " + text, invalid);
        }
    }

    private static long number(@Nullable Object option, long otherwise) {
        return option == null ? otherwise : Long.parseLong(option.toString());
    }

    private static long date(@Nullable Object option, long otherwise) throws ParseException {
        return option == null
                ? otherwise
                : new SimpleDateFormat("yyyy-MM-dd'T'HH:mm:ssz", Locale.ROOT)
                        .parse(option.toString())
                        .getTime();
    }

    /** The times at which the trigger fires, and the milliseconds between them if it has an interval. */
    record Firings(Schedule schedule, long interval) {}

    Firings firings() {
        Timing present = timing;
        if (present.interval() > 0) {
            Schedule every = Schedule.every(Duration.ofMillis(present.interval()));
            return new Firings(every.withGapsIf(() -> timing.hasGaps()), present.interval());
        }
        return new Firings(present.times() == null ? Schedule.UNKNOWN : Schedule.of(after -> timing.next(after)), 0);
    }

    void refresh(long now, boolean isRouteStarted) {
        Scheduler scheduler = schedulers.get();
        try {
            if (scheduler != null) {
                ask(scheduler, now, isRouteStarted);
            }
        } catch (SchedulerException unavailable) {
            LOG.debug("Quartz does not tell the trigger {}, so the last known one counts", key, unavailable);
        }
    }

    private @Nullable Trigger ask(Scheduler scheduler, long now, boolean isRouteStarted) throws SchedulerException {
        Trigger trigger = key == null ? null : scheduler.getTrigger(key);
        Object name = trigger == null ? options.get("calendarName") : trigger.getCalendarName();
        Calendar calendar = name == null ? null : scheduler.getCalendar(name.toString());
        Timing last = timing;
        if (trigger != null) {
            learn(trigger, calendar, now);
        } else if (lastSeen >= 0 && isRouteStarted) {
            // The application has removed the trigger, or it has fired for the last time.
            timing = last.within(last.calendar(), last.start(), Math.min(last.end(), lastSeen));
        } else if (calendar != null) {
            timing = last.within(calendar, last.start(), last.end());
        }
        return trigger;
    }

    /**
     * Copies the timing of Quartz's trigger. Its start is left out if it only shows when this member started, or it
     * would hide the ticks that all members have missed.
     */
    private void learn(Trigger trigger, @Nullable Calendar calendar, long now) {
        long start = trigger.getStartTime().getTime();
        boolean isChosen = options.containsKey("startAt")
                || start == timing.start()
                || start > now + Math.max(0, startDelay) + DEFAULT_INTERVAL;
        timing = Timing.of(trigger, calendar, isChosen ? start : 0);
        lastSeen = now + EARLY_MILLIS;
    }

    void learnFrom(Exchange exchange) {
        firing(exchange)
                .filter(fired -> fired.getTrigger().getKey().equals(key))
                .ifPresent(fired -> learn(
                        fired.getTrigger(),
                        fired.getCalendar(),
                        exchange.getClock().getCreated()));
    }

    private static Optional<JobExecutionContext> firing(Exchange exchange) {
        return QuartzThreadRelease.firstMessage(exchange) instanceof QuartzMessage message
                ? Optional.ofNullable(message.getJobExecutionContext())
                : Optional.empty();
    }

    static Optional<Schedule> cronOf(Exchange exchange) {
        return firing(exchange)
                .filter(fired -> fired.getTrigger() instanceof CronTrigger)
                .map(fired -> Schedule.of(Timing.of(fired.getTrigger(), fired.getCalendar(), 0)::next));
    }

    /** Returns the time for which Quartz has fired the exchange, also if the route has removed the header. */
    public Optional<Long> scheduledTime(Exchange exchange) {
        return firing(exchange).map(JobExecutionContext::getScheduledFireTime).map(Date::getTime);
    }

    /** Whether somebody has started the job by hand. Quartz does that with a trigger that fires once. */
    public boolean isByHand(Exchange exchange) {
        return firing(exchange)
                .map(JobExecutionContext::getTrigger)
                .filter(trigger -> !(trigger instanceof CronTrigger)
                        && !(trigger instanceof SimpleTrigger simple && simple.getRepeatCount() != 0))
                .isPresent();
    }

    /** Gives the exchange the message that Quartz would, and returns false if Quartz would not fire the tick. */
    boolean prepare(Exchange exchange, Instant tick, boolean hasBegun) {
        Scheduler scheduler = schedulers.get();
        long now = exchange.getClock().getCreated();
        try {
            if (scheduler == null
                    || scheduler.isInStandbyMode()
                    || (key != null && scheduler.getTriggerState(key) == Trigger.TriggerState.PAUSED)) {
                return false;
            }
            Timing before = timing;
            if (ask(scheduler, now, true) instanceof OperableTrigger trigger
                    && exchange.getFromEndpoint() != null
                    && EndpointInspector.isOf(exchange.getFromEndpoint(), "quartz")) {
                imitate(scheduler, trigger, exchange, tick);
            }
            return isStillDue(tick, before, hasBegun ? now : -1);
        } catch (SchedulerException shutDown) {
            return false;
        }
    }

    /**
     * Whether Quartz would still fire this tick, which was proposed by our earlier copy of the trigger. If that copy
     * was outdated, the job's next check decides anew.
     */
    private boolean isStillDue(Instant tick, Timing before, long repeatedAt) {
        Timing present = timing;
        if (present.interval() != before.interval()) {
            return false;
        }
        if (present.interval() == 0) {
            return Objects.equals(before.next(tick.minusMillis(1)), present.next(tick.minusMillis(1)));
        }
        // A member may fire at any time in the interval.
        return (present.includes(tick.toEpochMilli()) && present.includes(tick.toEpochMilli() + present.interval() - 1))
                || present.includes(repeatedAt);
    }

    /**
     * Builds the context and the headers that Quartz would give the job. Quartz has no API for this. Should its classes
     * change, a repeat without those headers is better than none.
     */
    private void imitate(Scheduler scheduler, OperableTrigger trigger, Exchange exchange, Instant tick)
            throws SchedulerException {
        try {
            TriggerFiredBundle fired = new TriggerFiredBundle(
                    scheduler.getJobDetail(trigger.getJobKey()),
                    trigger,
                    timing.calendar(),
                    false,
                    new Date(exchange.getClock().getCreated()),
                    Date.from(tick),
                    null,
                    trigger.getNextFireTime());
            exchange.setIn(new QuartzMessage(exchange, new JobExecutionContextImpl(scheduler, fired, new CamelJob())));
        } catch (LinkageError untested) {
            LOG.warn(
                    "With this release of Quartz, the repeat of {} has only the header scheduledFireTime.",
                    key,
                    untested);
        }
    }
}
