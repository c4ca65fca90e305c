// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.schedule;

import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.core.recipes.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns when two firings of one job fall into one slot, as two nights do when summer time begins. The option
 * {@code period} divides time into slots of that length, and each slot is one tick. So at most one of the two firings
 * runs. Thread-safe.
 */
final class SlotCollisionWarning {

    private static final Logger LOG = LoggerFactory.getLogger(SlotCollisionWarning.class);
    private static final long DAY = Duration.ofDays(1).toMillis();

    /** The most that summer time and a late firing take from the time between two nights. */
    private static final long SHIFT = Duration.ofHours(2).toMillis();

    private final String name;
    private final Set<String> checkedRoutes = ConcurrentHashMap.newKeySet();
    private final AtomicLong previousFiring = new AtomicLong(-1);
    private final AtomicLong reportedSlot = new AtomicLong(-1);

    SlotCollisionWarning(String name) {
        this.name = name;
    }

    /** Warns, once for each route, if two firings within a year would fall into the same slot of the period. */
    void foresee(String route, Schedule cron, long period, long now) {
        if (checkedRoutes.add(route)) {
            warningOf(cron, period, now).ifPresent(LOG::warn);
        }
    }

    /** Names the first firing within a year that the period would skip. */
    Optional<String> warningOf(Schedule cron, long period, long now) {
        return cron.inSlotsOf(Duration.ofMillis(period))
                .sharedSlot(Instant.ofEpochMilli(now))
                .map(firing -> "The job " + SafeText.quoted(name) + " will skip its firing at " + firing
                        + ", which falls into the same period as the one before."
                        + " Remove the option period: a cron schedule needs none");
    }

    /**
     * Warns and returns true if this firing falls into the slot of the previous one, and so will not run. The first
     * firing also looks ahead, because the check at the start finds no step behind {@code toD}.
     */
    boolean checkFiring(Exchange exchange, @Nullable TickSource source, long period) {
        if (TickNaming.REPEAT.get(exchange) != null || (source != null && source.interval() > 0)) {
            return false;
        }
        long fired = exchange.getClock().getCreated();
        Optional<Schedule> cron = source == null && QuartzThreadRelease.isFromQuartz(exchange)
                ? QuartzSchedule.cronOf(exchange)
                : Optional.ofNullable(source).filter(TickSource::isKnown).map(TickSource::schedule);
        if (cron.isEmpty()) {
            return checkUnforeseenFiring(fired, period);
        }
        foresee(String.valueOf(exchange.getFromRouteId()), cron.get(), period, fired);
        Instant firing = cron.get().scheduledTime(Instant.ofEpochMilli(fired));
        long before = cron.get()
                .latest(firing.minusMillis(1))
                .map(Instant::toEpochMilli)
                .orElse(-1L);
        return reportIfShared(before, firing, TickNaming.slot(fired, period));
    }

    /**
     * Guesses whether a firing of an unknown schedule falls into the slot of the previous one. Only a firing that comes
     * almost a whole period later is surely meant as a new tick.
     */
    boolean checkUnforeseenFiring(long fired, long period) {
        long before = previousFiring.getAndSet(fired);
        return period >= DAY
                && fired - before >= period - SHIFT
                && reportIfShared(before, Instant.ofEpochMilli(fired), TickNaming.slot(fired, period));
    }

    private boolean reportIfShared(long before, Instant firing, long slot) {
        if (before >= slot && reportedSlot.getAndSet(slot) != slot) {
            LOG.warn(
                    "Dropped the firing at {} of {}: it falls into the same period as the one before. Remove the"
                            + " option period: a cron schedule needs none",
                    firing,
                    SafeText.quoted(name));
        }
        return before >= slot;
    }
}
