// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import io.camelredlock.core.services.Marks;
import io.camelredlock.core.spi.LogEscaping;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records since when a job has had its schedule, so that nobody looks for the ticks of a new schedule in the past.
 *
 * <p>The record is a {@linkplain Marks mark}, a number on the nodes that only rises. It holds a time, and a hash of the
 * next few firings after that time. That covers whatever moves a firing: the expression, the zone, the slots or a
 * calendar. Each run moves the time to its tick. A member whose schedule gives another hash moves the time to the
 * present. So while members with two schedules overlap, both keep starting afresh, and the schedule that remains is on
 * record one ttl later.
 */
record ScheduleMark(JobMarks marks) {

    private static final Logger LOG = LoggerFactory.getLogger(ScheduleMark.class);
    private static final String KIND = "oncePerTick-schedule";
    private static final long HASHES = 1_000_000;
    private static final int FIRINGS = 8;

    /**
     * Puts this member's schedule on record, and returns the time after which its firings count as missed.
     *
     * @param latest the latest tick on record, or -1
     * @param beginning the tick that begins now, or -1
     */
    CompletionStage<Long> update(long latest, long beginning, Duration timeout) {
        if (marks.schedule().isUnknown()) {
            return CompletableFuture.completedStage(-1L);
        }
        Marks mark = marks.marks(KIND, timeout);
        return mark.readAsync(marks.name()).thenCompose(read -> {
            long stored = read.orElse(-1);
            long time = Math.floorDiv(stored, HASHES);
            long now = marks.redlock().ticker().wallMillis();
            long since = isUnchanged(stored, time, latest) ? time : Math.max(now, time + 1);
            long number = number(Math.max(since, Math.min(now, Math.max(latest, beginning))));
            if (number <= stored) {
                return CompletableFuture.completedStage(since);
            }
            return mark.timeout(Duration.ZERO).writeAsync(marks.name(), number).handle((_, failure) -> {
                if (failure != null) {
                    LOG.debug(
                            "Cannot record the schedule of {}. The next check tries again",
                            LogEscaping.of(marks.name()),
                            failure);
                }
                return since;
            });
        });
    }

    /**
     * Whether the job still has this member's schedule. A tick that is later than the mark was stored without its
     * schedule.
     */
    private boolean isUnchanged(long stored, long time, long latest) {
        boolean isSame = stored < 0 ? latest >= 0 : stored == number(time);
        return isSame && (latest <= time || marks.schedule().hasTick(latest));
    }

    /**
     * Returns the number of the mark: the time, followed by a hash of the next firings. Members of all releases must
     * compute the same number.
     */
    private long number(long time) {
        long hash = 0;
        long firing = marks.schedule().next(time);
        for (int count = 0; count < FIRINGS && firing != Schedule.NEVER; count++) {
            hash = mix(mix(hash, firing), marks.schedule().tickOf(firing));
            firing = marks.schedule().next(firing);
        }
        return time * HASHES + Math.floorMod(hash, HASHES);
    }

    /** Mixes a fire time into the hash. Fire times end in zeros, so their high bits have to reach the low ones. */
    private static long mix(long hash, long value) {
        long product = (hash + value) * 0x9E3779B97F4A7C15L;
        return product ^ (product >>> 32);
    }
}
