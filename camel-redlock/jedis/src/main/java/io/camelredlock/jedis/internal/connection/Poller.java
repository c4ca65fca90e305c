// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a task that may block, on a thread of its own. It asks the Sentinels, the cluster nodes and the user's
 * provider of credentials, so that no thread that sends commands has to poll them. Safe for use by several threads.
 */
public final class Poller {

    private static final Logger LOG = LoggerFactory.getLogger(Poller.class);
    private static final long LONGEST_GAP_NANOS = Duration.ofMillis(250).toNanos();

    private final Runnable task;
    private final long periodNanos;
    private final long gapNanos;
    private final LoopThread thread;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Semaphore requests = new Semaphore(0);

    /** The task handles its own failures. */
    public Poller(Executor threads, Duration period, Runnable task) {
        this.task = task;
        this.periodNanos = period.toNanos();
        this.gapNanos = Math.min(periodNanos / 4, LONGEST_GAP_NANOS);
        this.thread = new LoopThread(
                threads, this::run, cause -> LOG.debug("Cannot start a thread, trying again later", cause));
    }

    /** Starts the thread if it is not running: at first, and after an error ended it. */
    public void start() {
        if (!isClosed()) {
            thread.start();
        }
    }

    /** Runs the task soon. A short gap always separates two runs, however often callers hurry it. */
    public void hurry() {
        if (requests.availablePermits() == 0) {
            requests.release();
        }
        start();
    }

    public boolean isClosed() {
        return closed.getCount() == 0;
    }

    /** Ends the thread after the current run. */
    public void close() {
        closed.countDown();
        requests.release();
    }

    private void run() {
        while (!isClosed()) {
            requests.drainPermits();
            task.run();
            pause();
        }
    }

    private void pause() {
        try {
            if (!closed.await(gapNanos, TimeUnit.NANOSECONDS)) {
                requests.tryAcquire(periodNanos - gapNanos, TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException _) {
            // Only close() ends the loop.
        }
    }
}
