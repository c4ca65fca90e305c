// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.integration.Pause;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Applies an operator's pause to one job. The pause skips every firing up to its end, also one from before its start
 * that no member has run. Such firings are neither due nor dropped. Thread-safe.
 */
final class JobPause {

    private final Redlock redlock;
    private final String name;
    private final Schedule schedule;
    private final SkippedTickLog log = new SkippedTickLog();
    private volatile boolean canFire = true; // A scheduler may fire before its adapter has begun to watch.

    JobPause(Redlock redlock, String name, Schedule schedule) {
        this.redlock = redlock;
        this.name = name;
        this.schedule = schedule;
    }

    CompletionStage<Void> read(Duration timeout) {
        return redlock.pauses().refresh(timeout);
    }

    boolean isUnknown() {
        return redlock.pauses().isStale();
    }

    boolean holds() {
        return redlock.pauses().of(name).isPresent();
    }

    /** Records whether this member can fire a tick for {@code runAgain}. */
    void setCanFire(boolean canFire) {
        this.canFire = canFire;
    }

    /**
     * Logs a tick that the pause has skipped, and whether {@code runAgain} can repeat it. The nodes keep no record of a
     * skipped tick, so {@code runAgain} finds it only through the schedule.
     */
    void logSkipped(String tick, boolean isScheduled) {
        latest().ifPresent(pause -> log.skipped(tick, pause, isScheduled && canFire && !schedule.isUnknown()));
    }

    /** Whether the present or last pause began after this time. */
    boolean beganAfter(long time) {
        return latest().filter(pause -> pause.since().toEpochMilli() > time).isPresent() && time < skippedUntil();
    }

    /**
     * The time up to which firings are skipped, or -1. During a pause that is now, because a resumption may come at any
     * time.
     */
    long skippedUntil() {
        return latest().map(pause -> Math.min(end(pause), redlock.ticker().wallMillis()))
                .orElse(-1L);
    }

    /** Whether a pause that is over has skipped every firing of this tick. */
    boolean hasSkippedTick(long tick) {
        return latest().isPresent() && hasSkippedTime(schedule.lastFiringOf(tick));
    }

    /** Whether a pause that is over has skipped a firing at this time. */
    boolean hasSkippedTime(long fired) {
        return latest().map(JobPause::end)
                .filter(end -> fired < end && end <= redlock.ticker().wallMillis())
                .isPresent();
    }

    private static long end(Pause pause) {
        return pause.until().map(Instant::toEpochMilli).orElse(Schedule.NEVER);
    }

    private Optional<Pause> latest() {
        return redlock.pauses().latest(name);
    }
}
