// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import io.camelredlock.core.Loss;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.internal.listener.UserCallbacks;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Shows the {@link LeaseState} of a lease to the rest of the library. */
record HeldLeaseWatch(LeaseState state, UserCallbacks callbacks) implements LeaseWatch {

    @Override
    public Phase phase() {
        return switch (state.phase()) {
            case LeasePhase.Pending _, LeasePhase.Valid _ -> Phase.VALID;
            case LeasePhase.InDoubt _ -> Phase.IN_DOUBT;
            case LeasePhase.Ended _ -> Phase.ENDED;
        };
    }

    @Override
    public Optional<Loss> loss() {
        return state.phase() instanceof LeasePhase.Ended ended ? Optional.of(ended.loss()) : Optional.empty();
    }

    @Override
    public Duration remaining() {
        return Duration.ofNanos(state.remainingNanos());
    }

    @Override
    public void onLoss(Consumer<Loss> action) {
        state.onEnd(loss -> {
            if (!LeaseWatch.isVoluntary(loss)) {
                callbacks.newQueue(state).add(() -> action.accept(loss));
            }
        });
    }

    @Override
    public CompletableFuture<?> endOfDoubt() {
        return state.phase() instanceof LeasePhase.InDoubt doubt
                ? doubt.over().copy()
                : CompletableFuture.completedFuture(null);
    }

    @Override
    public void endDoubt() {
        state.endDoubt();
    }

    @Override
    public void prolongDoubtWhile(BooleanSupplier isWorthIt) {
        state.doubtRule().prolongWhile(isWorthIt);
    }

    @Override
    public boolean hasMetOutage() {
        return state.hasMetOutage();
    }
}
