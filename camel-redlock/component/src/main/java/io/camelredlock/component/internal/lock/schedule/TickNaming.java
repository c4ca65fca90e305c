// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.schedule;

import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.support.camel.ProtectedExchangeProperty;
import io.camelredlock.core.recipes.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.apache.camel.Exchange;
import org.apache.camel.Message;
import org.jspecify.annotations.Nullable;

/**
 * Works out which tick of a job an exchange belongs to. A tick is named by its time in milliseconds since 1970, which
 * must come out the same on all members. It is the start of a slot of the option {@code period}, or the header
 * {@code scheduledFireTime}, or the time for which the scheduler has fired. Thread-safe.
 */
final class TickNaming {

    static final String ADVICE = "Start the route with quartz:, cron:, or a timer: or scheduler: that repeats."
            + " Otherwise set that header, or the option period, such as period=1h";

    static final ProtectedExchangeProperty<Repeat> REPEAT = new ProtectedExchangeProperty<>("CamelRedlockRepeatedTick");

    private static final String HEADER = TickSource.HEADER;

    /**
     * How early a firing may come and still count for the next slot. Quartz fires up to 2 ms early, and such a tick
     * must not fall into the previous slot, which has finished.
     */
    private static final long EARLY_MILLIS = 20;

    private Instant previousTick = Instant.EPOCH;
    private long previousFiring;
    private volatile boolean isNamedByRoute;

    /** Labels an exchange that a job has fired itself. */
    record Repeat(String job, long tick) {}

    /** Whether a scheduler's route has set the header itself, so that its schedule says nothing about the ticks. */
    boolean isNamedByRoute() {
        return isNamedByRoute;
    }

    long of(Exchange exchange, String name, @Nullable Long period, @Nullable TickSource source) {
        Repeat repeated = REPEAT.get(exchange);
        long fired = exchange.getClock().getCreated();
        if (repeated != null) {
            // A repeated tick keeps its name even if the period has changed. If the exchange passes the step of another
            // job, that job names the tick by its own slots.
            return period == null || repeated.job().equals(name) ? repeated.tick() : repeated.tick() / period * period;
        }
        if (period != null) {
            return slot(fired, period);
        }
        Message message = exchange.getMessage();
        if (source == null) {
            return header(message, name);
        }
        QuartzSchedule quartz = source.quartz();
        Optional<Long> ofQuartz = quartz == null ? Optional.empty() : quartz.scheduledTime(exchange);
        boolean hasHeader = message.getHeader(HEADER) != null;
        if (!hasHeader && ofQuartz.isEmpty() && source.isKnown()) {
            return source.interval() > 0
                    ? nextSlot(fired, source.interval())
                    : source.schedule()
                            .scheduledTime(Instant.ofEpochMilli(fired))
                            .toEpochMilli();
        }
        long time = hasHeader || ofQuartz.isEmpty() ? header(message, name) : ofQuartz.get();
        if (quartz == null || !ofQuartz.equals(Optional.of(time))) {
            isNamedByRoute = true;
            return time;
        }
        if (quartz.isByHand(exchange)) {
            return time;
        }
        // After a misfire Quartz names the present time, which differs on each member.
        return source.schedule()
                .latest(Instant.ofEpochMilli(time))
                .map(Instant::toEpochMilli)
                .orElse(time);
    }

    static long slot(long fired, long period) {
        return (fired + Math.min(EARLY_MILLIS, period / 10)) / period * period;
    }

    /**
     * Returns the tick of a scheduler that fires at an interval. An exchange that passes the step twice keeps its tick.
     */
    synchronized long nextSlot(long fired, long interval) {
        if (fired != previousFiring) {
            previousTick =
                    Schedule.every(Duration.ofMillis(interval)).tickAt(Instant.ofEpochMilli(fired), previousTick);
            previousFiring = fired;
        }
        return previousTick.toEpochMilli();
    }

    private static long header(Message message, String name) {
        Object header = message.getHeader(HEADER);
        Long time = header instanceof Instant instant
                ? Long.valueOf(instant.toEpochMilli())
                : Objects.requireNonNull(message.getExchange())
                        .getContext()
                        .getTypeConverter()
                        .tryConvertTo(Long.class, header);
        if (time == null || time < 0) {
            throw new IllegalArgumentException(SafeText.line("oncePerTick cannot tell the tick of '" + name
                    + "': the header " + HEADER + (header == null ? " is missing" : " is no time, but " + header)
                    + ". " + ADVICE));
        }
        return time;
    }
}
