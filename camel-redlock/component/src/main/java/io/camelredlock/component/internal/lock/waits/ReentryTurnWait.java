// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.waits;

import io.camelredlock.component.internal.exchange.hold.ReentryTurn;
import io.camelredlock.component.internal.exchange.hold.ReentryTurns;
import io.camelredlock.component.internal.lock.common.CallersThread;
import io.camelredlock.component.internal.lock.common.StepResult;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The wait of a step for its <i>turn</i>: the time for which it may work under a lock that an exchange of this process
 * already holds. The step must not wait on Redis instead, because that lock may move to its own exchange.
 *
 * @param isPatient whether turns that advance renew the timeout
 * @param next continues the step after the answer or the timeout, and gets what is left of the timeout
 */
public record ReentryTurnWait(
        CamelEngine engine,
        ReentryTurns turns,
        ReentryTurn turn,
        Duration timeout,
        boolean isPatient,
        Function<Duration, StepResult.Pending> next) {

    /** Waits, and continues the step on the caller's thread, or on a route thread if that has been freed. */
    public StepResult.Pending on(CallersThread thread) throws InterruptedException {
        CompletableFuture<?> over = new CompletableFuture<>();
        lookAfter(timeout.toMillis(), over);
        turn.answer().thenRun(() -> over.complete(null));
        return thread.await(over)
                ? next.apply(left())
                : new StepResult.Pending(
                        over.thenComposeAsync(_ -> next.apply(left()).stage(), thread::continueElsewhere));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A look after the end of the wait does nothing.
    private void lookAfter(long leftMillis, CompletableFuture<?> over) {
        engine.timers()
                .schedule(() -> look(over), Math.min(leftMillis, ReentryTurns.LOOK_MILLIS), TimeUnit.MILLISECONDS);
    }

    private void look(CompletableFuture<?> over) {
        if (over.isDone()) {
            return;
        }
        turns.closeIfEnded();
        long left = turns.renewTimeout(turn, timeout, isPatient);
        try {
            if (left > 0) {
                lookAfter(left, over);
            } else {
                over.complete(null);
            }
        } catch (RejectedExecutionException stopped) {
            over.complete(null);
        }
    }

    /** Returns the rest of the timeout, but at least a millisecond, because zero means a step that never waits. */
    private Duration left() {
        return Duration.ofMillis(Math.max(1, turns.renewTimeout(turn, timeout, isPatient)));
    }
}
