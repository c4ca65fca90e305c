// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.job;

import io.camelredlock.core.recipes.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Counts how often Spring may have fired a task. When in doubt, it counts too many. */
@FunctionalInterface
interface DueFirings {

    /** Returns how many firings fell due after the first moment, up to the second. */
    long between(Moment from, Moment to);

    /**
     * The wall clock may step back or drift, so this goes by the clock that has advanced further. It counts a firing a
     * moment early, as Spring may fire it.
     */
    static DueFirings ofCron(Schedule cron, Moment scheduled) {
        Duration rounding = Duration.ofMillis(20);
        int enough = 10_000;
        return (from, to) -> {
            Instant waited = from.wall().plus(to.since(from));
            Instant end = (waited.isAfter(to.wall()) ? waited : to.wall()).plus(rounding);
            Instant start = from.equals(scheduled) ? from.wall() : from.wall().plus(rounding);
            int count = 0;
            for (Instant firing = cron.next(start).orElse(Instant.MAX);
                    !firing.isAfter(end) && count < enough;
                    firing = cron.next(firing).orElse(Instant.MAX)) {
                count++;
            }
            return count;
        };
    }

    /** Spring makes up for each firing that comes late. {@code scheduled} is before it has scheduled the task. */
    static DueFirings ofInterval(Moment scheduled, Duration initialDelay, Duration interval) {
        return (from, to) -> upTo(to.since(scheduled).minus(initialDelay), interval)
                - upTo(from.since(scheduled).minus(initialDelay), interval);
    }

    private static long upTo(Duration sinceFirst, Duration interval) {
        return sinceFirst.isNegative() || sinceFirst.isZero() ? 0 : 1 + sinceFirst.dividedBy(interval);
    }

    static DueFirings sum(List<DueFirings> tasks) {
        return (from, to) ->
                tasks.stream().mapToLong(task -> task.between(from, to)).sum();
    }
}
