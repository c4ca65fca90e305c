// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

import io.camelredlock.core.RedlockClosedException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Turns the engine's futures into the blocking calls of the public API. It waits on the caller's thread, and throws the
 * engine's own exception instead of the future's wrapper. Stateless.
 */
public final class Waiting {

    private Waiting() {}

    /** Waits for a step that a node timeout bounds. It ignores interrupts but keeps the flag. */
    public static <T> T on(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException wrapped) {
            throw unwrapped(wrapped);
        }
    }

    /** Waits without the engine's timers, and returns whether the stage completed. */
    public static boolean atMost(Duration longest, CompletionStage<?> stage) {
        CompletableFuture<?> future = stage.toCompletableFuture();
        boolean interrupted = Thread.interrupted();
        try {
            future.get(longest.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException again) {
            interrupted = true;
        } catch (ExecutionException | TimeoutException unfinished) {
            // The return value reports it.
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return future.isDone();
    }

    /** Like {@link #atMost}, but an interrupt ends the wait. */
    public static boolean interruptiblyAtMost(Duration longest, Future<?> future) throws InterruptedException {
        try {
            future.get(longest.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | CancellationException | TimeoutException unfinished) {
            // The return value reports it.
        }
        return future.isDone();
    }

    public static <T> T interruptiblyOn(Future<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException wrapped) {
            throw unwrapped(wrapped);
        } catch (CancellationException cancelled) {
            throw new RedlockClosedException();
        }
    }

    /** Unwraps the failure of a dependent stage. */
    public static Throwable cause(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? cause : failure;
    }

    private static RuntimeException unwrapped(Exception wrapper) {
        Throwable cause = wrapper.getCause();
        if (cause instanceof RuntimeException runtime) {
            // The exception has the stack of an engine thread, but callers need their own.
            runtime.addSuppressed(new CallerTrace());
            return runtime;
        }
        return new IllegalStateException(wrapper);
    }

    /** Carries the caller's stack trace. */
    private static final class CallerTrace extends Exception {
        private static final long serialVersionUID = 1L;

        CallerTrace() {
            super("called from");
        }
    }
}
