// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a loop of a node on a thread of its own. If the thread could not be started, or an error ended it, the next
 * {@link #start} starts another. Safe for use by several threads.
 */
public final class LoopThread {

    private final Executor threads;
    private final Runnable loop;
    private final Consumer<Throwable> whenRefused;
    private final AtomicReference<@Nullable CountDownLatch> running = new AtomicReference<>();

    /** {@code whenRefused} receives the reason why the thread could not be started. */
    public LoopThread(Executor threads, Runnable loop, Consumer<Throwable> whenRefused) {
        this.threads = threads;
        this.loop = loop;
        this.whenRefused = whenRefused;
    }

    /** Starts the thread unless it is running. */
    public void start() {
        if (running.get() != null) {
            return;
        }
        CountDownLatch end = new CountDownLatch(1);
        if (!running.compareAndSet(null, end)) {
            return;
        }
        try {
            threads.execute(() -> run(end));
        } catch (RuntimeException | Error refused) {
            ended(end);
            whenRefused.accept(refused);
        }
    }

    /** Waits until the thread has ended; returns false after the timeout. */
    public boolean awaitEnd(long nanos) throws InterruptedException {
        CountDownLatch end = running.get();
        return end == null || end.await(nanos, TimeUnit.NANOSECONDS);
    }

    private void run(CountDownLatch end) {
        try {
            loop.run();
        } finally {
            ended(end);
        }
    }

    private void ended(CountDownLatch end) {
        running.set(null);
        end.countDown();
    }
}
