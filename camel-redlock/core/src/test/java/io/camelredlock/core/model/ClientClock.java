// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.spi.Scheduler;
import io.camelredlock.core.spi.Ticker;
import java.time.Duration;

/** One process: a monotonic clock that may run a little fast or slow, and pauses in which nothing of it runs. */
public final class ClientClock implements Ticker, Scheduler {

    private final VirtualTime time;
    private final double rate;
    private final long wallOffMillis;
    private long pausedUntil;
    private long pausedNanos;
    private long steps;
    private boolean running;

    public ClientClock(VirtualTime time, double rate) {
        this(time, rate, Duration.ZERO);
    }

    /** {@code wallOff}: how far the wall clock is ahead of what it should be. */
    public ClientClock(VirtualTime time, double rate, Duration wallOff) {
        this.time = time;
        this.rate = rate;
        this.wallOffMillis = wallOff.toMillis();
    }

    @Override
    public long nanos() {
        return (long) (time.nanos() * rate);
    }

    @Override
    public long wallMillis() {
        return time.wallMillis() + wallOffMillis;
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        Task wrapped = new Task(task);
        wrapped.timer = time.schedule(wrapped, (long) Math.ceil(delayNanos / rate));
        return wrapped;
    }

    /** Runs the task periodically until the process is killed. */
    public void repeat(Runnable task, long periodNanos) {
        time.background(
                () -> {
                    if (!isPaused()) {
                        run(task);
                    }
                    if (!isKilled()) {
                        repeat(task, periodNanos);
                    }
                },
                isPaused() ? pausedUntil - time.nanos() : periodNanos);
    }

    /** Delivers an event to the process, after its pause if it is paused. */
    public void receive(Runnable message) {
        if (isPaused()) {
            new Task(message).run();
        } else {
            run(message);
        }
    }

    private void run(Runnable task) {
        boolean wasRunning = running;
        steps++;
        running = true;
        try {
            task.run();
        } catch (Exhaustion.NoMemory | Exhaustion.Broken simulated) {
            // ends only this task
        } finally {
            running = wasRunning;
            steps++;
        }
    }

    /** Whether the process is running a task. */
    public boolean isRunning() {
        return running;
    }

    /** Counts the tasks so far. The state of the process changes only with this count. */
    public long steps() {
        return steps;
    }

    public void pause(Duration duration) {
        long until = Math.max(pausedUntil, time.nanos() + duration.toNanos());
        pausedNanos += until - Math.max(pausedUntil, time.nanos());
        pausedUntil = until;
    }

    /** The time so far without pauses. A current pause is deducted in full. */
    public long awakeNanos() {
        return time.nanos() - pausedNanos;
    }

    /** The process ends: nothing of it ever runs again. */
    public void kill() {
        pausedUntil = Long.MAX_VALUE;
    }

    public boolean isKilled() {
        return pausedUntil == Long.MAX_VALUE;
    }

    /** Whether it runs, and has done all that waited for the end of its last pause. */
    public boolean isAwake() {
        return pausedUntil < time.nanos();
    }

    /** Whether it has run without a pause from that time on. */
    public boolean isAwakeSince(long nanos) {
        return pausedUntil <= nanos;
    }

    public boolean isPaused() {
        return pausedUntil > time.nanos();
    }

    /** A task that waits for the end of a pause. */
    private final class Task implements Runnable, Timer {
        private final Runnable task;
        private boolean cancelled;
        private Timer timer = () -> {};

        Task(Runnable task) {
            this.task = task;
        }

        @Override
        public void run() {
            if (cancelled || isKilled()) {
                return;
            }
            if (isPaused()) {
                timer = time.schedule(this, pausedUntil - time.nanos());
            } else {
                ClientClock.this.run(task);
            }
        }

        @Override
        public void cancel() {
            cancelled = true;
            timer.cancel();
        }
    }
}
