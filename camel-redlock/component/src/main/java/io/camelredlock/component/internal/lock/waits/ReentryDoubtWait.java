// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.waits;

import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.lock.common.CallersThread;
import io.camelredlock.component.internal.lock.common.StepResult;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The wait of a step that would enter a lease in doubt, under which no work may begin. Most steps have paused before
 * they get here, but not those of handlers, of a {@code ProducerTemplate}, or with {@code onLost=ignore}.
 *
 * @param next continues the step once the lease is valid or has ended, and gets what is left of the timeout
 */
public record ReentryDoubtWait(
        CamelEngine engine, Hold lock, Duration timeout, Function<Duration, StepResult.Pending> next) {

    /** Waits, and continues the step on the caller's thread, or on a route thread if that has been freed. */
    public StepResult.Pending on(CallersThread thread) {
        long began = engine.redlock().ticker().nanosNotAhead();
        CompletableFuture<?> over = lock.watch().endOfDoubt();
        engine.schedule(timeout, () -> over.complete(null));
        try {
            return thread.await(over)
                    ? goOn(began)
                    : new StepResult.Pending(
                            over.thenComposeAsync(_ -> goOn(began).stage(), thread::continueElsewhere));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return new StepResult.Pending(CompletableFuture.failedFuture(interrupted));
        }
    }

    /** Leaves a step that waits at least a millisecond, because zero means one that never does. */
    private StepResult.Pending goOn(long began) {
        if (lock.watch().isInDoubt()) {
            return new StepResult.Pending(
                    CompletableFuture.failedFuture(lock.doubt().refusal()));
        }
        long leftMillis = timeout.minusNanos(engine.redlock().ticker().nanosNotAhead() - began)
                .toMillis();
        return next.apply(timeout.isZero() ? timeout : Duration.ofMillis(Math.max(1, leftMillis)));
    }
}
