// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A request for a lock or a permit that {@link WaitingRoom} can withdraw during an outage, and send again afterwards.
 *
 * @param isExclusive false for a permit, whose holders work side by side and so have no order, and for the heir of a
 *     lost lock, for whose end all earlier waiters wait
 * @param engine sends a request
 */
public record RepeatableAcquisition(
        LeaseRequest request, boolean isExclusive, Function<LeaseRequest, CompletableFuture<Optional<Lease>>> engine) {

    RepeatableAcquisition within(Duration timeout) {
        return new RepeatableAcquisition(request.timeout(timeout), isExclusive, engine);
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
            acquiring.whenComplete(
                    (lease, failure) -> callback.accept(failure == null ? lease : Optional.empty(), failure));
        } catch (RuntimeException refused) {
            callback.accept(Optional.empty(), refused);
        }
    }
}
