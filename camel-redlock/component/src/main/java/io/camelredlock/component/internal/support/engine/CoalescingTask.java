// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.engine;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a task after each signal, one run at a time. Signals that arrive during a run cause one more run. So a timer or
 * a stream of changes can trigger a task that may block, such as the call of a listener, and no queue of runs builds
 * up. Thread-safe.
 */
public final class CoalescingTask {

    private static final Logger LOG = LoggerFactory.getLogger(CoalescingTask.class);

    private final String action;
    private final Runnable task;
    private final AtomicInteger signals = new AtomicInteger();
    private volatile @Nullable Thread thread;

    /** The log names the action if the task fails. */
    public CoalescingTask(String action, Runnable task) {
        this.action = action;
        this.task = task;
    }

    /** Whether the task is neither running nor due. */
    public boolean isSettled() {
        return signals.get() == 0;
    }

    /** Empty unless the task is running. */
    public Optional<Thread> thread() {
        return Optional.ofNullable(thread);
    }

    /** Requests a run, unless the executor is closed. A later signal may use another executor. */
    public void signal(Executor executor) {
        if (signals.getAndIncrement() == 0) {
            try {
                executor.execute(this::catchUp);
            } catch (RejectedExecutionException closed) {
                signals.set(0); // otherwise the task would count as running for ever
            }
        }
    }

    /** Makes the first run on the caller's thread. {@code register} lets other threads signal from then on. */
    public void runNow(Runnable register) {
        signals.incrementAndGet();
        register.run();
        catchUp();
    }

    private void catchUp() {
        int missed = 1;
        while (missed > 0) {
            thread = Thread.currentThread();
            try {
                task.run();
            } catch (RuntimeException | Error failure) {
                LOG.warn("Failed to {}; later runs are not affected", action, failure);
            }
            thread = null;
            missed = signals.addAndGet(-missed);
        }
    }
}
