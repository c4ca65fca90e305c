// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.spi.Scheduler;
import io.camelredlock.core.spi.Ticker;
import java.time.Duration;

/** A clock and timers that the test advances. Events run on one thread in a reproducible order. */
public final class VirtualTime implements Ticker, Scheduler {

    private static final long EPOCH_MILLIS = 1_750_000_000_000L;

    private final EventQueue events = new EventQueue();
    private long now;
    private Runnable afterEach = () -> {};

    @Override
    public long nanos() {
        return now;
    }

    @Override
    public long wallMillis() {
        return EPOCH_MILLIS + now / 1_000_000;
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        return events.add(now, delayNanos, task, false);
    }

    /** Like {@link #schedule}, for endless background tasks that {@link #timers} does not count. */
    public void background(Runnable task, long delayNanos) {
        events.add(now, delayNanos, task, true);
    }

    /** Runs the action after every event. */
    public void afterEach(Runnable check) {
        afterEach = check;
    }

    /** Advances the clock and runs the events that are due. */
    public void pass(Duration time) {
        long until = now + time.toNanos();
        while (events.isDue(until)) {
            EventQueue.Event next = events.remove();
            now = Math.max(now, next.due());
            next.run();
            afterEach.run();
        }
        now = until;
    }

    /** Advances the clock without running events. They run when time next passes. */
    public void pause(Duration time) {
        now += time.toNanos();
    }

    /** Counts the pending timers. */
    public long timers() {
        return events.inForeground();
    }
}
