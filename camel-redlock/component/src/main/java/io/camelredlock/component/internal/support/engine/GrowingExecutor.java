// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.engine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of concurrent tasks, and doubles the limit when no task finishes for a while. A fixed limit would
 * deadlock when all routes wait for routes that need a thread too. No limit would start one thread per key.
 * If the JVM cannot start a thread, the task stays queued and the next check tries again. Thread-safe.
 */
final class GrowingExecutor implements Executor {

    private static final Logger LOG = LoggerFactory.getLogger(GrowingExecutor.class);

    private final int usual;
    private final int max;
    private final Executor threads;
    private final Consumer<Runnable> later;

    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private int allowed;
    private int running;
    private long ended;
    private boolean watched;

    /** {@code later} runs a check after the time that counts as a stall. */
    GrowingExecutor(int usual, int max, Executor threads, Consumer<Runnable> later) {
        this.usual = usual;
        this.max = max;
        this.allowed = usual;
        this.threads = threads;
        this.later = later;
    }

    @Override
    public synchronized void execute(Runnable task) {
        waiting.add(task);
        try {
            startWaiting();
        } catch (RejectedExecutionException closed) {
            waiting.remove(task);
            throw closed;
        }
    }

    private void startWaiting() {
        try {
            while (running < allowed && !waiting.isEmpty()) {
                Runnable task = waiting.element();
                threads.execute(() -> runOneByOne(task));
                running++;
                waiting.remove();
            }
        } catch (Error noThread) {
            LOG.warn("Cannot start a thread; {} tasks wait for a retry: {}", waiting.size(), noThread.toString());
        }
        if (!waiting.isEmpty() && !watched) {
            long before = ended;
            later.accept(() -> growIfStalled(before));
            watched = true;
        }
    }

    private void runOneByOne(Runnable first) {
        Runnable task = first;
        while (task != null) {
            try {
                task.run();
            } catch (RuntimeException | Error failed) {
                LOG.error("Unhandled failure in a route or listener", failed);
            }
            Thread.interrupted(); // an interrupt of one task must not fail the next
            task = next();
        }
    }

    private synchronized @Nullable Runnable next() {
        ended++;
        Runnable next = running <= allowed ? waiting.poll() : null;
        if (next == null) {
            running--;
            allowed = waiting.isEmpty() ? usual : allowed;
        }
        return next;
    }

    private synchronized void growIfStalled(long before) {
        watched = false;
        if (ended == before && running >= allowed) {
            allowed = Math.min(2 * allowed, max);
        }
        startWaiting();
    }
}
