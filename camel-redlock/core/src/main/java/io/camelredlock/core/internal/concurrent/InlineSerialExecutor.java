// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.concurrent;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs tasks one at a time on the threads that submit them: a thread that finds the executor idle drains the queue.
 *
 * <p>State that only these tasks touch needs no lock, and no thread ever waits. Locks would deadlock, because votes,
 * timers and callers call into each other from different threads. An event loop would cost a thread switch for each
 * deciding vote.
 */
public final class InlineSerialExecutor {

    private static final String FAILED = "{} of the engine failed; the engine continues";

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final Consumer<Throwable> whenFailed;

    /** For tasks that need no recovery if they throw. */
    public InlineSerialExecutor() {
        this(_ -> {});
    }

    /** {@code whenFailed} runs right after a task that threw, so that the owner can reset its state or fail. */
    public InlineSerialExecutor(Consumer<Throwable> whenFailed) {
        this.whenFailed = whenFailed;
    }

    /**
     * Runs the task now, or, if a task is running, right after those before it. Tasks must be short and never block.
     */
    public void run(Runnable task) {
        // Most votes find the executor idle. The queue would cost an engine with many leases a twentieth more CPU.
        if (tasks.isEmpty() && waiting.compareAndSet(0, 1)) {
            drain(task);
            return;
        }
        tasks.add(task);
        if (waiting.getAndIncrement() == 0) {
            drain(tasks.remove());
        }
    }

    /** Starts asynchronous steps in this executor. If the start throws, the result fails. */
    @SuppressWarnings("FutureReturnValueIgnored") // thenCompose unwraps the nested future.
    public <T> CompletableFuture<T> compose(Supplier<CompletableFuture<T>> steps) {
        return CompletableFuture.supplyAsync(steps, this::run).thenCompose(result -> result);
    }

    private void drain(Runnable first) {
        runGuarded(first);
        while (waiting.decrementAndGet() > 0) {
            runGuarded(tasks.remove());
        }
    }

    private void runGuarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error failure) {
            FailureGuard.log(failure, FAILED, "A step");
            FailureGuard.run(() -> whenFailed.accept(failure), FAILED, "A recovery step");
        }
    }
}
