// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import io.camelredlock.component.internal.hold.ReentryTurns;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The wait on Redis of a part that shares its unit of work. If another part loses the lock meanwhile, its claim lasts
 * until all parts have ended. So this part asks again as an heir, once the other one has finished. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The result gets every failure.
final class SiblingWait {

    private static final Duration LOOK = Duration.ofMillis(ReentryTurns.LOOK_MILLIS);

    private final ComponentLocks locks;
    private final Supplier<Optional<Lease>> leftBySibling;
    private final Function<LeaseRequest, CompletableFuture<Optional<Lease>>> engine;
    private final CompletableFuture<Optional<Lease>> result = new CompletableFuture<>();
    private volatile boolean asksAgain;

    SiblingWait(
            ComponentLocks locks,
            Supplier<Optional<Lease>> leftBySibling,
            Function<LeaseRequest, CompletableFuture<Optional<Lease>>> engine) {
        this.locks = locks;
        this.leftBySibling = leftBySibling;
        this.engine = engine;
    }

    /** Sends the request. Cancel the result to end the wait. */
    CompletableFuture<Optional<Lease>> ask(LeaseRequest request) {
        long began = now();
        CompletableFuture<Optional<Lease>> first = engine.apply(request);
        follow(first, true);
        lookLater(first, request, began);
        return result;
    }

    private void follow(CompletableFuture<Optional<Lease>> asked, boolean isFirst) {
        result.whenComplete((lease, failure) -> asked.cancel(true));
        asked.whenComplete((lease, failure) -> {
            if (failure == null) {
                if (!result.complete(lease)) {
                    lease.ifPresent(Lease::releaseAsync);
                }
            } else if (!(isFirst && asksAgain && asked.isCancelled())) {
                result.completeExceptionally(failure);
            }
        });
    }

    private void lookLater(CompletableFuture<Optional<Lease>> first, LeaseRequest request, long began) {
        if (first.isDone()) {
            return;
        }
        locks.engine().schedule(LOOK, () -> {
            Optional<Lease> lost = first.isDone() ? Optional.empty() : leftBySibling.get();
            if (lost.isEmpty()) {
                lookLater(first, request, began);
                return;
            }
            asksAgain = true;
            if (first.cancel(true)) {
                askAgain(request.heirOf(lost.get()), began);
            }
        });
    }

    private void askAgain(LeaseRequest request, long began) {
        try {
            long leftMillis = request.timeout().minusNanos(now() - began).toMillis();
            follow(engine.apply(request.timeout(Duration.ofMillis(Math.max(1, leftMillis)))), false);
        } catch (RuntimeException stopped) {
            result.completeExceptionally(stopped);
        }
    }

    private long now() {
        return locks.redlock().ticker().nanosNotAhead();
    }
}
