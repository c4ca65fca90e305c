// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.LockNotHeldException;
import io.camelredlock.component.internal.lock.LockEntries.LockEntry;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Release;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/** Runs the operations of a step. Never blocks; only the returned result changes the exchange. */
record LockOperations(ComponentLocks locks, LockSettings settings, Executor resultThreads) {

    /**
     * Starts the operation.
     *
     * @throws IllegalArgumentException if the call is invalid, before any traffic
     */
    StepResult.Pending begin(LockCall call, Exchange exchange) throws LockNotHeldException {
        return switch (call.operation()) {
            case acquire, tryAcquire -> acquire(call, exchange);
            case extend -> extend(call, exchange);
            case release -> release(call, exchange);
            case status -> status(call, exchange);
            case handover -> new HandoverOperations(locks, settings, resultThreads).handOver(call, exchange);
            case adopt -> new HandoverOperations(locks, settings, resultThreads).adopt(call, exchange);
        };
    }

    /** Acquires the lock, or re-enters it if the exchange holds it. */
    StepResult.Pending acquire(LockCall call, Exchange exchange) {
        LeaseRequest request = call.request(locks.redlock(), settings);
        locks.redlock().check(request);
        Optional<ExchangeLock> existing =
                ExchangeLocks.find(call.resources(), exchange, locks).filter(lock -> !lock.isLost());
        if (existing.isPresent()) {
            return done(again -> {
                ExchangeLocks.enter(existing.get(), again);
                ResultHeaders.acquired(again, call.resources(), existing.get().lease());
            });
        }
        refuseWaitingForItself(call.resources(), exchange);
        LockRules.refuseScopeOfOneCall(settings, exchange);
        CompletableFuture<Optional<Lease>> acquiring = locks.acquire(request, resultThreads);
        CompletionStage<StepResult> result = acquiring.handle(
                (lease, failure) -> acquired(call, failure == null ? lease : Optional.empty(), failure));
        return new StepResult.Pending(result, () -> giveUp(acquiring));
    }

    private StepResult acquired(LockCall call, Optional<Lease> lease, @Nullable Throwable failure) {
        return exchange -> {
            if (lease.isPresent()) {
                ExchangeLocks.add(locks.register(lease.get(), settings), exchange);
                ResultHeaders.acquired(exchange, call.resources(), lease.get());
                return;
            }
            ResultHeaders.notAcquired(exchange, call.resources());
            if (failure != null) {
                throw failure instanceof CancellationException
                        ? new RejectedExecutionException("stopped while waiting for lock " + call.resources())
                        : AsyncStep.cause(failure);
            }
            if (settings.isFailIfNotAcquired()) {
                throw new LockNotAcquiredException(call.resources(), locks.holderOf(call.resources(), exchange));
            }
        };
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failed acquisition has nothing to release
    private static void giveUp(CompletableFuture<Optional<Lease>> acquiring) {
        if (!acquiring.cancel(true)) {
            acquiring.thenAccept(lease -> lease.ifPresent(ComponentLocks::releaseUnused)); // too late to cancel
        }
    }

    private StepResult.Pending extend(LockCall call, Exchange exchange) throws LockNotHeldException {
        Lease lease = ExchangeLocks.require(call.resources(), exchange, locks).lease();
        Duration added = call.extendBy();
        Duration ttl = call.ttl(locks.redlock());
        CompletionStage<Duration> extending = added != null ? lease.extendByAsync(added) : lease.extendAsync(ttl);
        return new StepResult.Pending(extending.thenApplyAsync(
                left -> extended -> ResultHeaders.held(extended, call.resources(), lease), resultThreads));
    }

    private StepResult.Pending release(LockCall call, Exchange exchange) throws LockNotHeldException {
        Optional<ExchangeLock> found = ExchangeLocks.find(call.resources(), exchange, locks);
        if (found.isEmpty() && !settings.isFailIfNotAcquired()) {
            return done(free -> ResultHeaders.released(free, call.resources(), "NOT_HELD"));
        }
        ExchangeLock lock = found.isPresent() ? found.get() : ExchangeLocks.require(call.resources(), exchange, locks);
        if (lock.entries().count() <= 1) {
            LockRules.refusePart(call.resources(), lock);
        }
        if (exchange.isTransacted() && !lock.isManual()) {
            return done(kept -> ResultHeaders.released(kept, call.resources(), "PUT_OFF")); // until after the commit
        }
        if (!lock.entries().leave(LockEntry.of(exchange))) {
            return done(entered -> ResultHeaders.released(entered, call.resources(), "STILL_HELD"));
        }
        boolean deferred = lock.isWithinMinHold();
        CompletionStage<Release> releasing = lock.release(resultThreads);
        CompletionStage<String> outcome =
                deferred ? CompletableFuture.completedFuture("PUT_OFF") : releasing.thenApply(Release::name);
        return new StepResult.Pending(outcome.thenApply(text -> released -> {
            ExchangeLocks.remove(lock, released);
            ResultHeaders.released(released, call.resources(), text);
        }));
    }

    private StepResult.Pending status(LockCall call, Exchange exchange) {
        if (call.resources().size() > 1) {
            throw new IllegalArgumentException("status takes one resource, not " + call.resources());
        }
        Optional<Lease> lease =
                ExchangeLocks.find(call.resources(), exchange, locks).map(ExchangeLock::lease);
        return new StepResult.Pending(locks.redlock()
                .inspectAsync(call.resources().get(0))
                .thenApplyAsync(
                        holder -> seen -> ResultHeaders.status(seen, call.resources(), lease, holder), resultThreads));
    }

    private static StepResult.Pending done(StepResult result) {
        return new StepResult.Pending(CompletableFuture.completedFuture(result));
    }

    private void refuseWaitingForItself(List<String> resources, Exchange exchange) {
        for (ExchangeLock lock : ExchangeLocks.ownedBy(exchange)) {
            if (conflicts(lock, resources)) {
                throw new IllegalArgumentException("the exchange holds "
                        + lock.lease().resources() + " already and would wait for itself to acquire " + resources);
            }
        }
        for (ExchangeLock lock : ExchangeLocks.ofWaitingParent(exchange)) {
            if (conflicts(lock, resources)) {
                throw new IllegalArgumentException("the exchange that holds "
                        + lock.lease().resources() + " waits for this copy of it, which therefore cannot acquire "
                        + resources + ": acquire only once, before the copy is made");
            }
        }
    }

    private boolean conflicts(ExchangeLock lock, List<String> resources) {
        return locks.sharesEngineWith(lock) && lock.touches(resources) && !lock.isLost();
    }
}
