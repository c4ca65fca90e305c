// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.time;

import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Scheduler;
import io.camelredlock.core.spi.Ticker;
import java.util.concurrent.RejectedExecutionException;
import java.util.random.RandomGenerator;

/**
 * The clock of an engine, its timers, and the jitter that it adds to pauses. All three come from outside, so that a
 * simulation can run the real engine and replay it. All times are nanoseconds. Thread-safe.
 */
public final class Timers {

    private final Ticker ticker;
    private final Scheduler scheduler;
    private final RandomGenerator random;

    public Timers(Environment environment) {
        this.ticker = environment.ticker();
        this.scheduler = new RetryingScheduler(environment.scheduler(), ticker);
        this.random = environment.random();
    }

    /** The time to compare deadlines with; see {@link Ticker#nanos}. */
    public long now() {
        return ticker.nanos();
    }

    /** The time for round starts and pauses; see {@link Ticker#nanosNotAhead}. */
    public long nowNotAhead() {
        return ticker.nanosNotAhead();
    }

    /** Drops the task if the scheduler is shut down, because a closing engine must still release its leases. */
    public Scheduler.Timer after(long delay, Runnable task) {
        try {
            return scheduler.schedule(task, Math.max(0, delay));
        } catch (RejectedExecutionException shutDown) {
            return () -> {};
        }
    }

    /**
     * Shortens the delay to end on a multiple of {@code grid}, so that commands that are due together share a batch.
     */
    public long aligned(long delay, long grid) {
        long early = delay - Math.floorMod(nowNotAhead() + delay, grid);
        return early > 0 ? early : delay;
    }

    /** A random time below the bound. */
    public long jitter(long bound) {
        return bound <= 0 ? 0 : random.nextLong(bound);
    }
}
