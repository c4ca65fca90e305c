// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.internal.listener.UserCallbacks;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Hands the result of an acquisition to its caller, which blocks or takes a future. If the caller is interrupted or
 * cancels, it ends the acquisition, which could otherwise win a lease that nobody releases. Thread-safe.
 */
public record AcquireResultDelivery(AcquisitionStarter registry, UserCallbacks callbacks, Duration nodeTimeout) {

    private static final Duration NEXT_LOOK = Duration.ofSeconds(1);

    /** Waits for the result and ignores interrupts. Use it only for a request that does not wait for the lock. */
    public Optional<Lease> uninterruptibly(LeaseRequest request) {
        return Waiting.on(registry.acquire(request).result()).map(lease -> lease);
    }

    /** Waits for an acquisition that the {@link #registry} has begun. It asks {@code givesUp} once a second. */
    public Optional<Lease> interruptibly(AcquireLoop acquisition, Consumer<String> refusedBy, BooleanSupplier givesUp)
            throws InterruptedException {
        try {
            while (!Waiting.interruptiblyAtMost(NEXT_LOOK, acquisition.result())) {
                if (givesUp.getAsBoolean() && !acquisition.result().isDone()) {
                    abort(acquisition);
                    return Optional.empty();
                }
            }
            return explained(Waiting.interruptiblyOn(acquisition.result()), acquisition, refusedBy);
        } catch (InterruptedException interrupted) {
            abort(acquisition);
            throw interrupted;
        }
    }

    /**
     * Waits for the cancelled acquisition to end. An attempt under way may still take the keys, and would turn away
     * whoever tries next. It has at most four rounds.
     */
    private void abort(AcquireLoop acquisition) {
        acquisition.abort();
        Waiting.atMost(nodeTimeout.multipliedBy(4), acquisition.idle());
    }

    private static Optional<Lease> explained(
            Optional<? extends Lease> lease, AcquireLoop acquisition, Consumer<String> refusedBy) {
        if (lease.isEmpty()) {
            acquisition.holder().ifPresent(refusedBy);
        }
        return lease.map(held -> held);
    }

    public CompletableFuture<Optional<Lease>> async(LeaseRequest request, Executor on, Consumer<String> refusedBy) {
        AcquireLoop acquisition = registry.acquire(request);
        CompletableFuture<Optional<Lease>> result =
                acquisition.result().thenApply(lease -> explained(lease, acquisition, refusedBy));
        CompletableFuture<Optional<Lease>> delivered =
                callbacks.deliver(result, on, lease -> lease.ifPresent(Lease::releaseAsync));
        acquisition.abortIfAbandoned(delivered);
        return delivered;
    }
}
