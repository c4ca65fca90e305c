// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.waits;

import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.integration.TickPatience;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The wait of a lock step in a job. If the lock is still busy after the default timeout, it asks once more, for as long
 * as the {@link TickPatience} allows. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // every outcome ends in the result
public final class TickWait {

    private static final Duration NEXT_LOOK = Duration.ofMillis(500);

    private final CamelEngine engine;
    private final TickPatience patience;
    private final Function<LeaseRequest, CompletableFuture<Optional<Lease>>> ask;
    private final CompletableFuture<Optional<Lease>> result = new CompletableFuture<>();

    public TickWait(
            CamelEngine engine, TickPatience patience, Function<LeaseRequest, CompletableFuture<Optional<Lease>>> ask) {
        this.engine = engine;
        this.patience = patience;
        this.ask = ask;
    }

    /** Follows the ordinary acquisition of the request. Cancel the result to stop waiting. */
    public CompletableFuture<Optional<Lease>> after(CompletableFuture<Optional<Lease>> first, LeaseRequest request) {
        cancelAtEnd(first);
        first.whenComplete((lease, failure) -> {
            if (failure == null ? lease.isEmpty() : Waiting.cause(failure) instanceof TakeoverPendingException) {
                engine.runOnRouteThread(() -> waitOn(request, failure));
            } else {
                end(lease, failure);
            }
        });
        return result;
    }

    private void waitOn(LeaseRequest refused, @Nullable Throwable failure) {
        try {
            Optional<LeaseRequest> longer = result.isDone() ? Optional.empty() : patience.after(refused);
            if (longer.isEmpty()) {
                end(Optional.empty(), failure);
                return;
            }
            CompletableFuture<Optional<Lease>> second = ask.apply(longer.get());
            cancelAtEnd(second);
            second.whenComplete(this::end);
            endIfOver();
        } catch (RuntimeException | Error broken) {
            result.completeExceptionally(broken);
        }
    }

    private void endIfOver() {
        if (patience.isOver().getAsBoolean()) {
            result.complete(Optional.empty());
        } else if (!result.isDone()) {
            engine.schedule(NEXT_LOOK, this::endIfOver);
        }
    }

    private void cancelAtEnd(CompletableFuture<?> acquisition) {
        result.whenComplete((_, _) -> acquisition.cancel(true));
    }

    private void end(Optional<Lease> lease, @Nullable Throwable failure) {
        if (failure != null) {
            result.completeExceptionally(failure);
        } else if (!result.complete(lease)) {
            lease.ifPresent(Lease::releaseAsync);
        }
    }
}
