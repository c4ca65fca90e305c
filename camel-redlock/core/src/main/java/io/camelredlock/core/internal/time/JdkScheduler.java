// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.time;

import io.camelredlock.core.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Timers on one thread of their own, never a shared pool (S-L3). Cancelled timers leave nothing behind.
 *
 * <p>Longer timers that end in the same millisecond share one entry in the executor's queue. An engine with thousands of leases would
 * otherwise spend much of its time on sorting that queue.
 */
public final class JdkScheduler implements Scheduler {

    private static final long TICK_NANOS = Duration.ofMillis(10).toNanos();
    private static final long SLOT_NANOS = Duration.ofMillis(1).toNanos();

    private final ScheduledThreadPoolExecutor timers;
    private final Map<Long, Slot> slots = new HashMap<>();
    private volatile boolean isTicking;

    public JdkScheduler(ThreadFactory threads) {
        timers = new ScheduledThreadPoolExecutor(1, threads, new ThreadPoolExecutor.DiscardPolicy());
        timers.setRemoveOnCancelPolicy(true);
        timers.prestartCoreThread(); // the machine may have no thread left later
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        long due = SystemTicker.runningNanos() + Math.min(delayNanos, Long.MAX_VALUE / 2);
        if (delayNanos > TICK_NANOS) {
            tick();
            due += Math.floorMod(-due, SLOT_NANOS);
        }
        synchronized (slots) {
            return slots.computeIfAbsent(due, Slot::new).add(task);
        }
    }

    /**
     * The executor wakes its thread whenever a new timer is the earliest, which is true of most vote timeouts. Behind this tick they
     * come and go while the thread sleeps.
     */
    private void tick() {
        if (!isTicking) {
            isTicking = true;
            var unused = timers.schedule(() -> isTicking = false, TICK_NANOS, TimeUnit.NANOSECONDS);
        }
    }

    public void shutDown() {
        timers.shutdownNow();
        synchronized (slots) {
            slots.clear();
        }
    }

    /** The timers of one instant. Guarded by {@link #slots}. */
    private final class Slot {

        private final long dueNanos;
        private final List<@Nullable Runnable> tasks = new ArrayList<>(2);
        private final Future<?> entry;
        private int pending;

        Slot(long dueNanos) {
            this.dueNanos = dueNanos;
            this.entry = timers.schedule(this::fire, dueNanos - SystemTicker.runningNanos(), TimeUnit.NANOSECONDS);
        }

        Timer add(Runnable task) {
            int index = tasks.size();
            tasks.add(task);
            pending++;
            return () -> remove(index);
        }

        private void fire() {
            synchronized (slots) {
                slots.remove(dueNanos, this); // No task can join from now on.
            }
            for (int index = 0; index < tasks.size() && !timers.isShutdown(); index++) {
                Runnable task = remove(index);
                if (task != null) {
                    Guard.run(task, "Timer {} of the engine failed", task);
                }
            }
        }

        private @Nullable Runnable remove(int index) {
            synchronized (slots) {
                Runnable task = tasks.set(index, null);
                if (task != null && --pending == 0 && slots.remove(dueNanos, this)) {
                    entry.cancel(false);
                }
                return task;
            }
        }
    }
}
