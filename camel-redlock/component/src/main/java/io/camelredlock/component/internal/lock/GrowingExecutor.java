// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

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
 * Thread-safe.
 */
final class GrowingExecutor implements Executor {

    private static final Logger LOG = LoggerFactory.getLogger(GrowingExecutor.class);

    private final int usual;
    private final Executor threads;
    private final Consumer<Runnable> later;

    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private int allowed;
    private int running;
    private long ended;
    private boolean watched;

    /** {@code later} runs a check after the time that counts as a stall. */
    GrowingExecutor(int usual, Executor threads, Consumer<Runnable> later) {
        this.usual = usual;
        this.allowed = usual;
        this.threads = threads;
        this.later = later;
    }

    @Override
    public synchronized void execute(Runnable task) {
        if (running < allowed) {
            begin(task);
        } else {
            waiting.add(task);
            watch();
        }
    }

    private void begin(Runnable task) {
        threads.execute(() -> runOneByOne(task));
        running++;
    }

    private void runOneByOne(Runnable first) {
        Runnable task = first;
        while (task != null) {
            try {
                task.run();
            } catch (RuntimeException | Error failed) {
                LOG.error("Unhandled failure in a route", failed);
            }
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

    private void watch() {
        if (!watched) {
            long before = ended;
            try {
                later.accept(() -> growIfStalled(before));
                watched = true;
            } catch (RejectedExecutionException stopped) {
                LOG.debug("Cannot add route threads: the engine is closed"); // running threads empty the queue
            }
        }
    }

    private synchronized void growIfStalled(long before) {
        watched = false;
        if (ended == before) {
            allowed *= 2;
        }
        while (running < allowed && !waiting.isEmpty()) {
            begin(waiting.peek());
            waiting.remove();
        }
        if (!waiting.isEmpty()) {
            watch();
        }
    }
}
