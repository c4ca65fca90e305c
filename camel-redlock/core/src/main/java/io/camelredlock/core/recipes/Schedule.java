// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Says when the scheduler of a {@link ScheduledJob} fires, and names the tick of each firing. It parses no cron
 * expression, but asks the scheduler's own. Immutable and thread-safe.
 */
public final class Schedule {

    /** For a job whose firings nobody can foresee. It catches nothing up and is never overdue. */
    public static final Schedule UNKNOWN = of(_ -> null);

    static final long NEVER = Long.MAX_VALUE;

    static final Duration LEAST_RETENTION = Duration.ofDays(8);

    private static final long LONGEST_GAP = Duration.ofDays(3_000).toMillis();
    private static final long EARLIEST = Duration.ofMinutes(1).toMillis();

    private final Function<Instant, @Nullable Instant> firings;
    private final long period;
    private final long slack;
    private final long fixedDelay;
    private final BooleanSupplier hasGaps;

    private Schedule(
            Function<Instant, @Nullable Instant> firings,
            long period,
            long slack,
            long fixedDelay,
            BooleanSupplier hasGaps) {
        this.firings = firings;
        this.period = period;
        this.slack = slack;
        this.fixedDelay = fixedDelay;
        this.hasGaps = hasGaps;
    }

    /**
     * Creates a schedule whose ticks are its fire times.
     *
     * @param next returns the first fire time after the given time, or null if there is none
     */
    public static Schedule of(Function<Instant, @Nullable Instant> next) {
        return new Schedule(next, 1, 0, 0, () -> false);
    }

    /** Creates a schedule with one tick per interval, aligned to UTC. A member may fire at any time in the interval. */
    public static Schedule every(Duration interval) {
        long millis = positive("interval", interval);
        return new Schedule(
                after -> Instant.ofEpochMilli((after.toEpochMilli() / millis + 1) * millis),
                millis,
                millis,
                0,
                () -> false);
    }

    /**
     * Creates a schedule that waits for at least this long after the end of each run, on whichever member. Its ticks
     * are named like those of {@link #every}, but none counts as dropped.
     */
    public static Schedule withFixedDelay(Duration pause) {
        long millis = positive("pause", pause);
        return new Schedule(every(pause).firings, millis, millis, millis, () -> false);
    }

    /** Returns a copy whose ticks are the starts of the slots in which it fires. The slots are aligned to UTC. */
    public Schedule inSlotsOf(Duration length) {
        return new Schedule(firings, positive("period", length), slack, fixedDelay, hasGaps);
    }

    /**
     * Returns a copy for an application that leaves out some firings, as on holidays. While the condition holds, the
     * job is never overdue, and a tick that no member fired does not count as dropped.
     */
    public Schedule withGapsIf(BooleanSupplier condition) {
        return new Schedule(firings, period, slack, fixedDelay, () -> hasGaps() || condition.getAsBoolean());
    }

    private static long positive(String option, Duration value) {
        if (value.toMillis() < 1) {
            throw new IllegalArgumentException(option + " must be at least 1 ms, but is " + value.toMillis() + " ms");
        }
        return value.toMillis();
    }

    /** Returns the first fire time after the given time. */
    public Optional<Instant> next(Instant time) {
        long next = next(time.toEpochMilli());
        return next == NEVER ? Optional.empty() : Optional.of(Instant.ofEpochMilli(next));
    }

    /** Returns the latest fire time that is not after the given time. */
    public Optional<Instant> latest(Instant time) {
        long latest = latest(time.toEpochMilli());
        return latest < 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(latest));
    }

    /**
     * Returns the time for which a scheduler has fired now. It may be late by any time, or early by a tenth of the
     * interval and at most a minute, because schedulers do not wait by the wall clock.
     */
    public Instant scheduledTime(Instant fired) {
        long now = fired.toEpochMilli();
        long latest = latest(now);
        long next = next(latest < 0 ? now : latest);
        boolean isEarly = next - now <= Math.min(EARLIEST, (next - latest) / 10);
        return Instant.ofEpochMilli(isEarly ? next : latest < 0 ? now : latest);
    }

    /**
     * Names the tick of a firing. For an interval that is the start of the current one. A timer that jitters around the
     * end of an interval hits it twice, so its second firing takes the next tick, but only if that is a tenth of the
     * interval and a minute away at most. Otherwise one late firing would push all further ticks into the future.
     *
     * @param previous what this method returned for this member's previous firing, or {@link Instant#EPOCH}
     */
    public Instant tickAt(Instant fired, Instant previous) {
        if (slack == 0) {
            return Instant.ofEpochMilli(tickOf(scheduledTime(fired).toEpochMilli()));
        }
        long now = fired.toEpochMilli();
        boolean isTaken = fixedDelay == 0 && tickOf(now) <= previous.toEpochMilli();
        return Instant.ofEpochMilli(tickOf(isTaken ? now + earliness() : now));
    }

    /** How long before its interval a tick may run. */
    long earliness() {
        return Math.min(EARLIEST, slack / 10);
    }

    /** Returns a fire time in the coming year that falls into the same slot as the one before it. */
    public Optional<Instant> sharedSlot(Instant from) {
        long until = from.plus(Duration.ofDays(400)).toEpochMilli();
        long firing = next(from.toEpochMilli());
        for (int count = 0; firing < until && count < 2_000; count++) {
            long next = next(firing);
            if (next != NEVER && tickOf(next) == tickOf(firing)) {
                return Optional.of(Instant.ofEpochMilli(next));
            }
            firing = next;
        }
        return Optional.empty();
    }

    /**
     * Finds the latest fire time up to the given time. A scheduler only names the next firing, so this looks back ever
     * further, and then halves the distance.
     */
    long latest(long time) {
        long found = NEVER;
        for (long back = 1_000; found > time; back *= 2) {
            if (back > 2 * LONGEST_GAP) {
                return -1;
            }
            found = next(time - back);
        }
        for (long end = time; next(found) <= time; ) {
            long middle = found + Math.max(0, end - found) / 2;
            long later = next(middle);
            end = later > time ? middle : end;
            found = later > time ? next(found) : later;
        }
        return found;
    }

    /**
     * Returns the first fire time after the given time, or {@link #NEVER}. Where the clocks go back by half an hour,
     * Spring names the same time again, so this asks for a later one.
     */
    long next(long after) {
        for (long skip = 0; skip < Duration.ofHours(3).toMillis(); skip = 2 * skip + 1_000) {
            Instant next = firings.apply(Instant.ofEpochMilli(after + skip));
            if (next == null || next.toEpochMilli() > after) {
                return next == null ? NEVER : next.toEpochMilli();
            }
        }
        return NEVER;
    }

    long tickOf(long firing) {
        return firing / period * period;
    }

    /** The first firing that belongs to a later tick. */
    long after(long tick) {
        return next(tickOf(tick) + period - 1);
    }

    /**
     * The first firing that belongs to a later tick, and comes after the time since which the job has this schedule.
     */
    long due(long tick, long since) {
        return since > tick ? Math.max(after(tick), next(since)) : after(tick);
    }

    /**
     * The latest time at which a healthy member fires the tick, or {@link #NEVER}. With gaps, the application may name
     * the ticks.
     */
    long lastFiringOf(long tick) {
        return hasGaps() || !hasTick(tick) ? NEVER : latest(tick + period - 1) + slack;
    }

    boolean hasTick(long tick) {
        return tickOf(next(tick - 1)) == tick;
    }

    boolean isUnknown() {
        return firings.equals(UNKNOWN.firings);
    }

    /** The least time between two runs, or 0. */
    long fixedDelay() {
        return fixedDelay;
    }

    /** How long after a fire time a healthy member may fire. */
    long slack() {
        return slack;
    }

    boolean hasGaps() {
        return hasGaps.getAsBoolean();
    }

    /**
     * How long a mark that is written now must last. A read renews it at half of this, which still covers two
     * intervals.
     */
    Duration retention(long now) {
        long end = now;
        for (int firing = 0; firing < 3; firing++) {
            long next = after(end);
            end = next == NEVER ? end : next;
        }
        long twoIntervals = end - now;
        return LEAST_RETENTION.plusMillis(Math.max(2 * twoIntervals, period));
    }
}
