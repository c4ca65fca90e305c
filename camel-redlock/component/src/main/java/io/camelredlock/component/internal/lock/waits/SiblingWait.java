// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.waits;

import io.camelredlock.component.internal.exchange.hold.ReentryTurns;
import io.camelredlock.component.internal.exchange.work.Heir;
import io.camelredlock.component.internal.lock.common.CallersThread;
import io.camelredlock.component.internal.lock.common.ComponentLocks;
import io.camelredlock.component.internal.lock.common.StepResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.camel.Exchange;

/**
 * The wait on Redis of an exchange whose unit of work has other copies. If one of those has the lock, its lease or
 * claim lasts until that unit ends. So once that copy has finished, the step begins again, and then enters the lock or
 * passes the claim.
 *
 * @param asked the request to Redis
 * @param again runs the step from its beginning
 */
public record SiblingWait(
        ComponentLocks locks,
        List<String> names,
        Exchange exchange,
        StepResult.Pending asked,
        Supplier<StepResult.Pending> again) {

    private static final Duration LOOK = Duration.ofMillis(ReentryTurns.LOOK_MILLIS);

    /** Waits, and continues the step on the caller's thread, or on a route thread if that has been freed. */
    @SuppressWarnings("FutureReturnValueIgnored") // The step reads the failure.
    public StepResult.Pending on(CallersThread thread) {
        CompletableFuture<Boolean> isLeft = new CompletableFuture<>();
        asked.stage().whenComplete((_, _) -> isLeft.complete(false));
        lookLater(isLeft);
        Function<Boolean, StepResult.Pending> next = left -> left ? beginAgain() : asked;
        try {
            return thread.await(isLeft)
                    ? next.apply(isLeft.resultNow())
                    : new StepResult.Pending(
                            isLeft.thenComposeAsync(left -> next.apply(left).stage(), thread::continueElsewhere));
        } catch (InterruptedException interrupted) {
            asked.cancel().run();
            Thread.currentThread().interrupt();
            return new StepResult.Pending(CompletableFuture.failedFuture(interrupted));
        }
    }

    private StepResult.Pending beginAgain() {
        asked.cancel().run();
        return again.get();
    }

    private void lookLater(CompletableFuture<Boolean> isLeft) {
        if (isLeft.isDone()) {
            return;
        }
        locks.engine().schedule(LOOK, () -> {
            if (!isLeft.isDone() && isLeftBySibling()) {
                isLeft.complete(true);
            }
            lookLater(isLeft);
        });
    }

    private boolean isLeftBySibling() {
        return locks.leftTo(names, exchange).isPresent()
                || locks.named(names).anyMatch(lock -> Heir.isLeftTo(exchange, lock));
    }
}
