// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.schedule;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.OptionalLibraries;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.core.recipes.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.camel.CamelContext;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.ServiceStatus;
import org.apache.camel.spring.pollingconsumer.SpringScheduledPollConsumerScheduler;
import org.apache.camel.support.DefaultConsumer;
import org.apache.camel.support.DefaultScheduledPollConsumerScheduler;
import org.apache.camel.support.ScheduledPollConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.support.CronExpression;

/**
 * A route whose consumer is a scheduler, with the times at which it fires. From those, {@code oncePerTick} works out
 * which tick an exchange belongs to, and when the next one is due. Behind a consumer that this class does not
 * recognise, {@code oncePerTick} fails each exchange that does not name its tick.
 *
 * @param schedule when it fires; {@link Schedule#UNKNOWN} if it fires only once
 * @param interval the milliseconds between its firings, or 0 unless it fires at an interval
 * @param quartz the trigger, if Quartz fires the route
 */
public record TickSource(
        Route route,
        Schedule schedule,
        long interval,
        @Nullable QuartzSchedule quartz) {

    /** The header in which Quartz or a route names the time of a firing. */
    public static final String HEADER = "scheduledFireTime";

    private static final boolean HAS_QUARTZ = OptionalLibraries.has("org.apache.camel.component.quartz.QuartzEndpoint");
    private static final boolean HAS_SPRING = OptionalLibraries.has("org.apache.camel.spring.SpringCamelContext");

    /** Reads the route's options, and asks no scheduler. */
    public static Optional<TickSource> of(@Nullable Route route) {
        if (route == null
                || !(route.getConsumer() instanceof DefaultConsumer consumer)
                || RouteNamespaces.isMaster(route)) {
            return Optional.empty();
        }
        return of(route, consumer);
    }

    /**
     * Returns the next time of a cron schedule behind {@code master:}. It reads only the route's options, because a job
     * store may be slow.
     */
    public static Optional<Instant> nextCronTime(Route route, DefaultConsumer delegate, Instant after) {
        return of(route, delegate)
                .filter(source -> source.interval == 0)
                .flatMap(source -> source.schedule.next(after));
    }

    private static Optional<TickSource> of(Route route, DefaultConsumer consumer) {
        Endpoint endpoint = consumer.getEndpoint();
        if (EndpointInspector.isOf(endpoint, "quartz")) {
            return Optional.of(ofQuartz(route, QuartzSchedule.ofEndpoint(EndpointInspector.sourceOf(endpoint))));
        }
        if (EndpointInspector.isOf(endpoint, "timer")) {
            boolean isPaced = option(endpoint, "delay") >= 0;
            return Optional.of(every(route, isPaced ? option(endpoint, "period") : 0, option(endpoint, "repeatCount")));
        }
        return EndpointInspector.isOf(endpoint, "scheduler", "cron") && consumer instanceof ScheduledPollConsumer poller
                ? Optional.of(ofPoller(route, poller))
                : Optional.empty();
    }

    /**
     * Returns the source for a scheduler that fires at an interval. One with a limited number of firings is never
     * overdue, because it falls silent by design.
     */
    private static TickSource every(Route route, long interval, long firings) {
        if (interval <= 0 || firings == 1) {
            return new TickSource(route, Schedule.UNKNOWN, 0, null);
        }
        Schedule schedule = Schedule.every(Duration.ofMillis(interval));
        return new TickSource(route, schedule.withGapsIf(() -> firings > 1), interval, null);
    }

    private static TickSource ofQuartz(Route route, QuartzSchedule quartz) {
        QuartzSchedule.Firings firings = quartz.firings();
        return new TickSource(route, firings.schedule(), firings.interval(), quartz);
    }

    private static long option(Endpoint endpoint, String name) {
        return EndpointInspector.option(endpoint, name) instanceof Number value ? value.longValue() : 0;
    }

    private static TickSource ofPoller(Route route, ScheduledPollConsumer consumer) {
        Object scheduler = consumer.getScheduler();
        if (scheduler == null || scheduler instanceof DefaultScheduledPollConsumerScheduler) {
            return every(route, consumer.getTimeUnit().toMillis(consumer.getDelay()), consumer.getRepeatCount());
        }
        Optional<QuartzSchedule> quartz = HAS_QUARTZ ? QuartzSchedule.ofPoller(scheduler) : Optional.empty();
        Optional<Schedule> spring = HAS_SPRING ? Spring.scheduleOf(scheduler) : Optional.empty();
        return quartz.isPresent()
                ? ofQuartz(route, quartz.get())
                : new TickSource(route, spring.orElse(Schedule.UNKNOWN), 0, null);
    }

    /** Needs camel-spring. */
    private static final class Spring {

        static Optional<Schedule> scheduleOf(Object scheduler) {
            if (!(scheduler instanceof SpringScheduledPollConsumerScheduler spring)) {
                return Optional.empty();
            }
            ZoneId zone = spring.getTimeZone().toZoneId();
            return Optional.ofNullable(spring.getCron())
                    .map(text -> text.replace('+', ' '))
                    .filter(CronExpression::isValidExpression)
                    .map(CronExpression::parse)
                    .map(cron -> Schedule.of(after -> {
                        ZonedDateTime next = cron.next(after.atZone(zone));
                        return next == null ? null : next.toInstant();
                    }));
        }
    }

    public boolean isKnown() {
        return !schedule.equals(Schedule.UNKNOWN);
    }

    /** Whether this is Spring's cron, which looks for its next firing only when the exchange has ended. */
    public boolean skipsWhileBusy() {
        return quartz == null
                && interval == 0
                && isKnown()
                && route.getConsumer() instanceof ScheduledPollConsumer poller
                && poller.getRepeatCount() == 0;
    }

    /** Asks Quartz for the present trigger, which may block. Returns this source unless its ticks get other names. */
    public TickSource refreshed(long now) {
        if (quartz == null) {
            return this;
        }
        quartz.refresh(now, isStarted());
        TickSource present = ofQuartz(route, quartz);
        return present.interval == interval && present.isKnown() == isKnown() ? this : present;
    }

    /**
     * Returns the source as it was at this firing, because the application may have replaced the trigger just before.
     */
    public TickSource at(Exchange firing) {
        if (quartz == null) {
            return this;
        }
        quartz.learnFrom(firing);
        return ofQuartz(route, quartz);
    }

    private boolean isStarted() {
        CamelContext context = route.getCamelContext();
        return context.getRouteController().getRouteStatus(route.getRouteId()) == ServiceStatus.Started
                && ((DefaultConsumer) route.getConsumer()).isStarted()
                && context.isStarted();
    }

    /**
     * Sends an exchange for the tick into the route as its consumer would, unless the consumer would not fire.
     *
     * @param hasBegun whether the tick is a repeat, and no catch-up
     */
    public boolean fire(Instant tick, boolean hasBegun, Consumer<Exchange> label, Executor threads) {
        if (!isStarted()) {
            return false;
        }
        DefaultConsumer consumer = (DefaultConsumer) route.getConsumer();
        Exchange exchange = consumer.getEndpoint().createExchange();
        exchange.getExchangeExtension().setFromRouteId(route.getRouteId());
        label.accept(exchange);
        exchange.getMessage().setHeader(HEADER, Date.from(tick));
        if (quartz != null && !quartz.prepare(exchange, tick, hasBegun)) {
            return false;
        }
        threads.execute(() -> consumer.getAsyncProcessor().process(exchange, _ -> {
            if (exchange.getException() != null) {
                consumer.getExceptionHandler()
                        .handleException("Error processing exchange", exchange, exchange.getException());
            }
        }));
        return true;
    }
}
