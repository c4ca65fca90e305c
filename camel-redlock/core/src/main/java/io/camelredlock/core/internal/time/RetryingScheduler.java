// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.time;

import io.camelredlock.core.spi.Scheduler;
import io.camelredlock.core.spi.Ticker;
import java.util.Queue;
import java.util.Timer;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes sure that no timer of the engine is lost, because a lost one could leave a lease unextended or its loss
 * unreported. If the underlying scheduler fails for lack of threads or memory, this one retries at once and again with
 * each later timer. Thread-safe.
 */
public final class RetryingScheduler implements Scheduler {

    private static final Logger LOG = LoggerFactory.getLogger(RetryingScheduler.class);

    private final Scheduler scheduler;
    private final Ticker ticker;
    private final Queue<Refused> refused = new ConcurrentLinkedQueue<>();

    public RetryingScheduler(Scheduler scheduler, Ticker ticker) {
        this.scheduler = scheduler;
        this.ticker = ticker;
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        retry();
        try {
            return scheduler.schedule(task, delayNanos);
        } catch (RejectedExecutionException shutDown) {
            throw shutDown;
        } catch (RuntimeException | Error failure) {
            LOG.warn("A timer could not be scheduled; the engine tries again", failure);
            Refused timer = new Refused(task, ticker.nanosNotAhead() + delayNanos);
            refused.add(timer);
            retry();
            return timer;
        }
    }

    private void retry() {
        for (Refused timer = refused.poll(); timer != null; timer = refused.poll()) {
            if (!timer.isTaken()) {
                refused.add(timer);
                return;
            }
        }
    }

    /** A timer that waits to be scheduled. */
    private final class Refused implements Timer {
        private final Runnable task;
        private final long dueNanos;
        private volatile boolean cancelled;

        Refused(Runnable task, long dueNanos) {
            this.task = task;
            this.dueNanos = dueNanos;
        }

        boolean isTaken() {
            try {
                if (!cancelled) {
                    scheduler.schedule(this::fire, left());
                }
                return true;
            } catch (RejectedExecutionException shutDown) {
                return true;
            } catch (RuntimeException | Error again) {
                return false;
            }
        }

        private long left() {
            return Math.max(0, dueNanos - ticker.nanosNotAhead());
        }

        private void fire() {
            if (!cancelled) {
                task.run();
            }
        }

        @Override
        public void cancel() {
            cancelled = true;
        }
    }
}
