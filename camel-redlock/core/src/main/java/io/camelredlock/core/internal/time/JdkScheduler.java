// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.time;

import io.camelredlock.core.Scheduler;
import java.time.Duration;
import java.util.Timer;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Timers on one thread of their own, never a shared pool (S-L3). Cancelled timers leave nothing behind. */
public final class JdkScheduler implements Scheduler {

    private static final long TICK_NANOS = Duration.ofMillis(10).toNanos();

    private final ScheduledThreadPoolExecutor timers;
    private final AtomicBoolean ticking = new AtomicBoolean();

    public JdkScheduler(ThreadFactory threads) {
        timers = new ScheduledThreadPoolExecutor(1, threads, new ScheduledThreadPoolExecutor.DiscardPolicy());
        timers.setRemoveOnCancelPolicy(true);
        timers.prestartCoreThread(); // the machine may have no thread left later
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        // The executor wakes its thread whenever a new timer is the earliest, which is true of most vote timeouts.
        // Behind this tick they come and go while the thread sleeps.
        if (delayNanos > TICK_NANOS && !ticking.getAndSet(true)) {
            timers.schedule(() -> ticking.set(false), TICK_NANOS, TimeUnit.NANOSECONDS);
        }
        ScheduledFuture<?> future = timers.schedule(
                () -> Guard.run(task, "Timer {} of the engine failed", task), delayNanos, TimeUnit.NANOSECONDS);
        return () -> future.cancel(false);
    }

    public void shutDown() {
        timers.shutdownNow();
    }
}
