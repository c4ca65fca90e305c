// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.mark;

import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.internal.concurrent.FailureGuard;
import io.camelredlock.core.internal.time.Timers;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Repeats a round on marks or pauses that found no quorum, until its time is up or the engine closes. So a short outage
 * does not fail the caller, or leave finished work without its mark. Thread-safe.
 */
public final class MarkRetries {

    private final Timers timers;
    private final RedlockOptions options;
    private final Set<Runnable> paused = Collections.synchronizedSet(new LinkedHashSet<>());
    private final UnwrittenMarks unwritten;
    private final RepeatWindow window;
    private final MarkResender resender;
    private volatile boolean closed;

    public MarkRetries(Timers timers, RedlockOptions options) {
        this.timers = timers;
        this.options = options;
        this.unwritten = new UnwrittenMarks(timers, options.longestMaxTtl());
        this.window = new RepeatWindow(timers);
        this.resender = new MarkResender(timers, options, unwritten, window);
    }

    /** The marks of this member that the nodes may still lack. */
    public UnwrittenMarks unwritten() {
        return unwritten;
    }

    /** Repeats every waiting round at once, but not on the thread of the node. */
    public void nodeIsAvailable() {
        if (!paused.isEmpty() || unwritten.hadAnyLately()) {
            timers.after(0, () -> {
                resender.sendAll();
                List.copyOf(paused).forEach(this::resume);
            });
        }
    }

    /** The writes for which no caller waits any more. */
    public MarkResender pending() {
        return resender;
    }

    /** Completes like the first round that has a quorum, or like the last one. */
    @SuppressWarnings("FutureReturnValueIgnored") // The result reports the outcome.
    public <T> CompletableFuture<T> within(Duration timeout, Supplier<CompletableFuture<T>> round) {
        CompletableFuture<T> result = new CompletableFuture<>();
        run(timers.nowNotAhead() + timeout.toNanos(), round, result);
        return result;
    }

    /**
     * Starts one round, and returns it. Every round completes the same future, because a chain of futures would grow
     * for as long as an outage lasts.
     */
    private <T> CompletableFuture<T> run(
            long giveUpNanos, Supplier<CompletableFuture<T>> round, CompletableFuture<T> result) {
        if (closed) {
            result.completeExceptionally(new RedlockClosedException());
            return result;
        }
        CompletableFuture<T> started = round.get();
        FailureGuard.whenDone(started, (value, failure) -> {
            if (failure == null) {
                result.complete(value);
                return;
            }
            boolean isRepeated = false;
            try {
                isRepeated = Waiting.cause(failure) instanceof QuorumUnreachableException
                        && pause(
                                giveUpNanos,
                                () -> window.offer(
                                        () -> run(giveUpNanos, round, result),
                                        giveUpNanos - timers.nowNotAhead(),
                                        () -> result.completeExceptionally(failure)));
            } finally {
                if (!isRepeated) {
                    result.completeExceptionally(failure);
                }
            }
        });
        return started;
    }

    /** Schedules the next round, and returns false if no time is left for one. */
    private boolean pause(long giveUpNanos, Runnable next) {
        long leftNanos = giveUpNanos - timers.nowNotAhead();
        if (leftNanos <= 0) {
            return false;
        }
        long nanos = options.retryDelay().toNanos()
                + timers.jitter(options.retryJitter().toNanos());
        paused.add(next);
        timers.after(Math.min(nanos, leftNanos), () -> resume(next));
        if (closed) {
            resume(next);
        }
        return true;
    }

    private void resume(Runnable next) {
        if (paused.remove(next)) {
            next.run();
        }
    }

    /** Ends the pauses, because the timers may stop with the engine. */
    public CompletableFuture<Void> close() {
        closed = true;
        List.copyOf(paused).forEach(this::resume);
        resender.close();
        window.close();
        return CompletableFuture.completedFuture(null);
    }
}
