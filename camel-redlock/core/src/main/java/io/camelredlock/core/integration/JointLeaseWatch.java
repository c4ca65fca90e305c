// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.integration;

import io.camelredlock.core.Loss;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Watches all leases of one step, call or transaction. Together they stand where the worst of them stands. */
record JointLeaseWatch(List<LeaseWatch> parts) implements LeaseWatch {

    @Override
    public Phase phase() {
        return parts.stream()
                .map(LeaseWatch::phase)
                .max(Comparator.naturalOrder())
                .orElse(Phase.VALID);
    }

    @Override
    public Optional<Loss> loss() {
        return parts.stream().flatMap(part -> part.loss().stream()).findFirst();
    }

    @Override
    public Duration remaining() {
        return parts.stream()
                .map(LeaseWatch::remaining)
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    @Override
    public void onLoss(Consumer<Loss> action) {
        AtomicBoolean hasRun = new AtomicBoolean();
        parts.forEach(part -> part.onLoss(loss -> {
            if (hasRun.compareAndSet(false, true)) {
                action.accept(loss);
            }
        }));
    }

    /** Waits for one part at a time. A transaction may have thousands, and the caller checks all again anyway. */
    @Override
    public CompletableFuture<?> endOfDoubt() {
        return parts.stream()
                .filter(LeaseWatch::isInDoubt)
                .reduce((_, later) -> later)
                .map(LeaseWatch::endOfDoubt)
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    @Override
    public void endDoubt() {
        parts.forEach(LeaseWatch::endDoubt);
    }

    @Override
    public void prolongDoubtWhile(BooleanSupplier isWorthIt) {
        parts.forEach(part -> part.prolongDoubtWhile(isWorthIt));
    }

    @Override
    public boolean hasMetOutage() {
        return parts.stream().anyMatch(LeaseWatch::hasMetOutage);
    }
}
