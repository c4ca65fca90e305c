// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.integration;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Loss;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Watches a lease that an application has made itself, such as a mock. It has only its getters, and knows no doubt. */
record ForeignLeaseWatch(Lease lease) implements LeaseWatch {

    @Override
    public Phase phase() {
        return loss().isEmpty() ? Phase.VALID : Phase.ENDED;
    }

    @Override
    public Optional<Loss> loss() {
        return lease.loss();
    }

    @Override
    public Duration remaining() {
        return lease.remaining();
    }

    @Override
    public void onLoss(Consumer<Loss> action) {
        lease.addListener((_, loss) -> action.accept(loss));
    }

    @Override
    public CompletableFuture<?> endOfDoubt() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void endDoubt() {}

    @Override
    public void prolongDoubtWhile(BooleanSupplier isWorthIt) {}

    @Override
    public boolean hasMetOutage() {
        return false;
    }
}
