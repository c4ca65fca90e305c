// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.time;

import io.camelredlock.core.internal.concurrent.InlineSerialExecutor;
import io.camelredlock.core.spi.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * A timer with at most one pending step, for deadlines that keep moving, such as the next extension of a lease. A step
 * that was replaced or cancelled never runs, even if its timer has already fired. It is confined to a serial executor,
 * and runs its step there.
 */
public final class ResettableTimer {

    private final Timers timers;
    private final InlineSerialExecutor serial;
    private Scheduler.@Nullable Timer timer;
    private long dueNanos;
    private int generation;

    public ResettableTimer(Timers timers, InlineSerialExecutor serial) {
        this.timers = timers;
        this.serial = serial;
    }

    /** Schedules the step in place of the pending one. */
    public void set(long delayNanos, Runnable step) {
        cancel();
        int scheduled = generation;
        timer = timers.after(
                delayNanos,
                () -> serial.run(() -> {
                    if (scheduled == generation) {
                        timer = null;
                        step.run();
                    }
                }));
    }

    /** Like {@link #set}, but keeps a step that this method has scheduled for an earlier time. */
    public void setIfSooner(long delayNanos, Runnable step) {
        long due = timers.nowNotAhead() + delayNanos;
        if (timer == null || dueNanos - due > 0) {
            dueNanos = due;
            set(delayNanos, step);
        }
    }

    public boolean isSet() {
        return timer != null;
    }

    /** Cancels the pending step, even if its timer has already fired. */
    public void cancel() {
        generation++;
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
