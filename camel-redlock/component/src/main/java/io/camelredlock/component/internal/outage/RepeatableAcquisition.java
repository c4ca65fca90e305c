// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A request for a lock or a permit that {@link WaitingRoom} can withdraw during an outage, and send again afterwards.
 *
 * @param isExclusive false for a permit, whose holders work side by side and so have no order
 * @param engine sends a request, and completes its future on {@code threads}
 */
public record RepeatableAcquisition(
        LeaseRequest request,
        boolean isExclusive,
        Function<LeaseRequest, CompletableFuture<Optional<Lease>>> engine,
        Executor threads) {

    RepeatableAcquisition within(Duration timeout) {
        return new RepeatableAcquisition(request.timeout(timeout), isExclusive, engine, threads);
    }

    /**
     * Sends the request with this timeout. It calls back exactly once, even after a withdrawal, because the lease may
     * have arrived by then.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback gets the failure
    void ask(
            Duration timeout, CompletionStage<?> withdrawn, BiConsumer<Optional<Lease>, @Nullable Throwable> callback) {
        try {
            CompletableFuture<Optional<Lease>> acquiring = engine.apply(request.timeout(timeout));
            withdrawn.thenRun(() -> acquiring.cancel(true));
            // A quick answer must not continue the route on the asking thread, which may be the timer.
            Thread asker = Thread.currentThread();
            acquiring.whenCompleteAsync(
                    (lease, failure) -> callback.accept(failure == null ? lease : Optional.empty(), failure),
                    task -> runOff(asker, task));
        } catch (RuntimeException refused) {
            threads.execute(() -> callback.accept(Optional.empty(), refused));
        }
    }

    private void runOff(Thread asker, Runnable task) {
        if (Thread.currentThread().equals(asker)) {
            threads.execute(task);
        } else {
            task.run();
        }
    }
}
