// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.listener;

import io.camelredlock.core.internal.concurrent.FailureGuard;
import io.camelredlock.core.internal.time.Timers;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls listeners in order on the callback executor. If that has no thread, the queue retries until it has one: a
 * holder that never hears of a loss would work for ever. Thread-safe.
 */
public final class ListenerQueue {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerQueue.class);

    private static final long RETRY_NANOS = Duration.ofMillis(100).toNanos();

    private final Executor executor;
    private final Timers timers;
    private final Object subject;
    private final Queue<Runnable> calls = new ConcurrentLinkedQueue<>();
    private final AtomicInteger pending = new AtomicInteger();
    private final AtomicBoolean needsThread = new AtomicBoolean();

    ListenerQueue(Executor executor, Timers timers, Object subject) {
        this.executor = executor;
        this.timers = timers;
        this.subject = subject;
    }

    /** Makes the call exactly once, after the earlier ones, and logs what it throws. */
    public void add(Runnable call) {
        calls.add(call);
        if (pending.getAndIncrement() == 0) {
            needsThread.set(true);
            if (!submit()) {
                LOG.warn("There is no thread to call a listener of {}; the engine retries until there is one", subject);
            }
        }
    }

    private boolean submit() {
        try {
            executor.execute(this::drain);
            return true;
        } catch (RuntimeException | Error refused) {
            timers.after(RETRY_NANOS, this::submit);
            LOG.debug("No thread for a listener of {}", subject, refused);
            return false;
        }
    }

    private void drain() {
        if (needsThread.getAndSet(false)) { // an executor may throw and still run the task
            do {
                FailureGuard.run(calls.remove(), "A listener of {} failed", subject);
            } while (pending.decrementAndGet() > 0);
        }
    }
}
