// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tries once to acquire a lock or permit. If that fails, it runs an action and then waits for the lock.
 * {@link AcquireOperation} uses it for an exchange that keeps a share in a lock which it has sent to a queue. That
 * share could deadlock with the wait, but the exchange should give it up only if it really has to wait. Never blocks.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Each outcome ends up in the result.
final class AttemptBeforeWait {

    private final Function<LeaseRequest, CompletableFuture<Optional<Lease>>> engine;
    private final CompletableFuture<Optional<Lease>> result = new CompletableFuture<>();

    AttemptBeforeWait(Function<LeaseRequest, CompletableFuture<Optional<Lease>>> engine) {
        this.engine = engine;
    }

    /** Begins the acquisition. Cancel the result to stop waiting. */
    CompletableFuture<Optional<Lease>> acquire(LeaseRequest request, Runnable beforeWait) {
        // The single attempt still sits out a takeover wait, which cannot deadlock.
        ask(request.retryCount(0)).whenComplete((lease, failure) -> {
            if (failure == null ? lease.isPresent() : failure instanceof CancellationException) {
                deliver(lease, failure);
                return;
            }
            try {
                beforeWait.run();
                ask(request).whenComplete(this::deliver);
            } catch (RuntimeException stopped) {
                result.completeExceptionally(stopped);
            }
        });
        return result;
    }

    private CompletableFuture<Optional<Lease>> ask(LeaseRequest request) {
        CompletableFuture<Optional<Lease>> acquiring = engine.apply(request);
        result.whenComplete((lease, failure) -> acquiring.cancel(true));
        return acquiring;
    }

    private void deliver(Optional<Lease> lease, @Nullable Throwable failure) {
        if (failure != null) {
            result.completeExceptionally(failure);
        } else if (!result.complete(lease)) {
            lease.ifPresent(Lease::releaseAsync);
        }
    }
}
