// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The callers of this process that wait for a permit of one name. The queue runs one acquisition per permit, gives
 * each permit that it wins to the first waiter, and ends with its last waiter. Thread-safe.
 *
 * <p>It also waits for the permits that this process holds. So it hears of their release when the other members do,
 * and has no better chance than they have.
 */
@SuppressWarnings({
    "CollectionUndefinedEquality", // futures compare by identity
    "FutureReturnValueIgnored" // failures go to the waiters
})
final class PermitQueue {

    private final PermitLocks locks;
    private final List<LeaseRequest> permits;
    private final Consumer<PermitQueue> whenEnded;
    private final Set<CompletableFuture<Optional<Lease>>> waiters = new LinkedHashSet<>();
    private final Map<LeaseRequest, CompletableFuture<?>> acquisitions = new HashMap<>();
    private boolean ended;

    PermitQueue(PermitLocks locks, List<LeaseRequest> permits, Consumer<PermitQueue> whenEnded) {
        this.locks = locks;
        this.permits = permits;
        this.whenEnded = whenEnded;
    }

    /** Adds a waiter, which leaves when anybody completes it. Returns false if the queue has ended. */
    boolean join(CompletableFuture<Optional<Lease>> waiter) {
        boolean isFirst;
        synchronized (this) {
            if (ended) {
                return false;
            }
            isFirst = waiters.isEmpty();
            waiters.add(waiter);
        }
        waiter.whenComplete((_, _) -> leave(waiter));
        if (isFirst) {
            permits.forEach(this::compete);
        }
        return true;
    }

    private void leave(CompletableFuture<Optional<Lease>> waiter) {
        List<CompletableFuture<?>> running;
        synchronized (this) {
            if (!waiters.remove(waiter) || !waiters.isEmpty()) {
                return;
            }
            ended = true;
            running = List.copyOf(acquisitions.values());
        }
        whenEnded.accept(this);
        running.forEach(acquisition -> acquisition.cancel(true));
    }

    private void compete(LeaseRequest permit) {
        if (hasEnded()) {
            return;
        }
        CompletableFuture<Optional<Lease>> acquisition = locks.await(permit);
        synchronized (this) {
            acquisitions.put(permit, acquisition);
        }
        acquisition.whenComplete((lease, failure) -> {
            if (failure == null) {
                lease.ifPresent(this::grant);
                compete(permit);
            } else {
                failAll(failure);
            }
        });
        if (hasEnded()) {
            acquisition.cancel(true);
        }
    }

    private void grant(Lease permit) {
        for (var first = first(); first.isPresent(); first = first()) {
            leave(first.get()); // before the caller runs, so that the last one finds no queue when it asks again
            if (first.get().complete(Optional.of(permit))) {
                return;
            }
        }
        permit.releaseAsync();
    }

    /**
     * Fails all waiters. That happens only if the engine has closed or is broken, because the queue's acquisitions have
     * no timeout.
     */
    private void failAll(Throwable failure) {
        for (var first = first(); first.isPresent(); first = first()) {
            first.get().completeExceptionally(failure);
            leave(first.get());
        }
    }

    private synchronized Optional<CompletableFuture<Optional<Lease>>> first() {
        return waiters.stream().findFirst();
    }

    private synchronized boolean hasEnded() {
        return ended;
    }
}
