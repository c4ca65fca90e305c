// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.waits;

import io.camelredlock.component.internal.exchange.hold.LockClaim;
import io.camelredlock.component.internal.exchange.work.Heir;
import io.camelredlock.component.internal.lock.common.CallersThread;
import io.camelredlock.component.internal.lock.common.ComponentLocks;
import io.camelredlock.component.internal.lock.common.StepResult;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The wait of a step in this process until it is due as an {@link Heir}. On Redis it would either wait for its own
 * claim, or pass it too early.
 *
 * @param next continues the step. It gets the rest of the timeout, or nothing if the wait was in vain
 */
public record HeirWait(
        ComponentLocks locks, Heir heir, Duration timeout, Function<Optional<Duration>, StepResult.Pending> next) {

    /** Waits, and continues the step on the caller's thread, or on a route thread if that has been freed. */
    public StepResult.Pending on(CallersThread thread) {
        if (heir.isDue()) {
            return next.apply(Optional.of(timeout));
        }
        CompletableFuture<Optional<Duration>> over = locks.untilStop(new CompletableFuture<>());
        look(now(), over);
        CompletableFuture<Optional<Duration>> left = over.exceptionally(_ -> Optional.empty());
        try {
            return thread.await(left)
                    ? next.apply(left.resultNow())
                    : new StepResult.Pending(
                            left.thenComposeAsync(rest -> next.apply(rest).stage(), thread::continueElsewhere));
        } catch (InterruptedException interrupted) {
            over.cancel(true);
            Thread.currentThread().interrupt();
            return new StepResult.Pending(CompletableFuture.failedFuture(interrupted));
        }
    }

    private void look(long began, CompletableFuture<Optional<Duration>> over) {
        long leftMillis = timeout.toMillis() - TimeUnit.NANOSECONDS.toMillis(now() - began);
        if (leftMillis <= 0) {
            over.complete(Optional.empty());
        } else if (heir.isDue()) {
            over.complete(Optional.of(Duration.ofMillis(leftMillis)));
        } else if (!over.isDone()) {
            locks.engine().schedule(LockClaim.LOOK, () -> look(began, over));
        }
    }

    private long now() {
        return locks.redlock().ticker().nanosNotAhead();
    }
}
