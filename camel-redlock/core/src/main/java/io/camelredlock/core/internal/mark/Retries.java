// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.mark;

import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.internal.concurrent.Guard;
import io.camelredlock.core.internal.concurrent.Waiting;
import io.camelredlock.core.internal.time.Timers;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Repeats rounds that found no quorum, until their time is up or the engine closes. Thread-safe. */
public final class Retries {

    private final Timers timers;
    private final RedlockOptions options;
    private final Set<CompletableFuture<Void>> pauses = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    public Retries(Timers timers, RedlockOptions options) {
        this.timers = timers;
        this.options = options;
    }

    /** Completes like the first round that has a quorum, or like the last one. */
    public <T> CompletableFuture<T> within(Duration timeout, Supplier<CompletableFuture<T>> round) {
        CompletableFuture<T> result = new CompletableFuture<>();
        run(timers.nowNotAhead() + timeout.toNanos(), round, result);
        return result;
    }

    /** Every round completes the same future, because a chain of futures would grow for as long as an outage lasts. */
    private <T> void run(long giveUpNanos, Supplier<CompletableFuture<T>> round, CompletableFuture<T> result) {
        if (closed) {
            result.completeExceptionally(new RedlockClosedException());
            return;
        }
        Guard.whenDone(round.get(), (value, failure) -> {
            if (failure == null) {
                result.complete(value);
            } else if (Waiting.cause(failure) instanceof QuorumUnreachableException && nanosUntil(giveUpNanos) > 0) {
                pause(nanosUntil(giveUpNanos), () -> run(giveUpNanos, round, result), result);
            } else {
                result.completeExceptionally(failure);
            }
        });
    }

    private void pause(long longestNanos, Runnable then, CompletableFuture<?> result) {
        CompletableFuture<Void> pause = new CompletableFuture<>();
        pauses.add(pause);
        Guard.whenDone(pause, (over, never) -> {
            pauses.remove(pause);
            then.run();
        });
        try {
            long nanos = options.retryDelay().toNanos()
                    + timers.jitter(options.retryJitter().toNanos());
            timers.after(Math.min(nanos, longestNanos), () -> pause.complete(null));
        } catch (RuntimeException | Error noTimer) {
            pauses.remove(pause);
            result.completeExceptionally(noTimer);
        }
        if (closed) {
            pause.complete(null);
        }
    }

    private long nanosUntil(long nanos) {
        return nanos - timers.nowNotAhead();
    }

    /** Ends the pauses, because the timers may stop with the engine. */
    public CompletableFuture<Void> close() {
        closed = true;
        pauses.forEach(pause -> pause.complete(null));
        return CompletableFuture.completedFuture(null);
    }
}
