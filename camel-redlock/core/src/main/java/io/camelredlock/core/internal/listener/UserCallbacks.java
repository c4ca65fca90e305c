// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.listener;

import io.camelredlock.core.internal.concurrent.FailureGuard;
import io.camelredlock.core.internal.time.Timers;
import io.camelredlock.core.spi.Waiting;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs user code on the callback executor, so that it never blocks node or timer threads. Thread-safe. */
public record UserCallbacks(Executor executor, Timers timers) {

    /** Returns a future that completes with the result on the callback executor. */
    public <T> CompletableFuture<T> deliver(CompletableFuture<T> result) {
        return deliver(result, executor, _ -> {});
    }

    /**
     * Completes on the given executor instead.
     *
     * @param unwanted disposes of a value that nobody receives, because the future was cancelled or no thread was free
     */
    public <T> CompletableFuture<T> deliver(CompletableFuture<T> result, Executor on, Consumer<T> unwanted) {
        CompletableFuture<T> delivered = new CompletableFuture<>();
        FailureGuard.whenDone(result, (value, failure) -> {
            try {
                run(on, () -> settle(delivered, value, failure, unwanted));
            } catch (RuntimeException | Error noThread) {
                delivered.completeExceptionally(noThread);
                settle(delivered, value, failure, unwanted);
            }
        });
        return delivered;
    }

    private static <T> void settle(
            CompletableFuture<T> delivered, T value, @Nullable Throwable failure, Consumer<T> unwanted) {
        if (failure != null) {
            delivered.completeExceptionally(Waiting.cause(failure));
        } else if (!delivered.complete(value)) {
            unwanted.accept(value);
        }
    }

    /** Creates a queue for calls that must stay in order. The subject appears in the log. */
    public ListenerQueue newQueue(Object subject) {
        return new ListenerQueue(this::run, timers, subject);
    }

    /** Runs the task on this thread if the executor is shut down, because somebody may be waiting for it. */
    private void run(Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException shutDown) {
            task.run();
        }
    }

    private void run(Executor on, Runnable task) {
        try {
            on.execute(task);
        } catch (RejectedExecutionException shutDown) {
            run(task);
        }
    }
}
