// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.internal.outage.Acquisition;
import io.camelredlock.component.internal.steps.StepErrors;
import io.camelredlock.component.internal.work.KeptLocks;
import io.camelredlock.component.internal.work.LockPurpose;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/** Asks Redis for a lock or a permit, and turns the answer into the result of the step. */
record LockWait(ComponentLocks locks, LockSettings settings, Executor resultThreads) {

    /** Never blocks. */
    StepResult.Pending begin(LockCall call, LeaseRequest request, Exchange exchange) {
        AtomicReference<String> holder = new AtomicReference<>();
        Function<LeaseRequest, CompletableFuture<Optional<Lease>>> engine =
                sent -> ask(sent, resultThreads, holder::set);
        Optional<CompletableFuture<Optional<Lease>>> patient = call.timeout() == null
                        && !request.timeout().isZero()
                ? locks.holdBack().acquire(exchange, new Acquisition(request, !hasPermits(), engine, resultThreads))
                : Optional.empty();
        CompletableFuture<Optional<Lease>> acquiring = patient.orElseGet(() -> engine.apply(request));
        // After another lock step, this may be one of the threads that deliver the locks.
        boolean keepsThread =
                patient.isPresent() && locks.holdBack().keepsThread(exchange) && !StepErrors.hasMetLock(exchange);
        CompletionStage<StepResult> result = acquiring.handle((lease, failure) ->
                acquired(call, failure == null ? lease : Optional.empty(), failure, Optional.ofNullable(holder.get())));
        return new StepResult.Pending(result, () -> giveUp(acquiring), keepsThread);
    }

    /** Blocks for one attempt while a transaction keeps other locks, and releases those if the exchange has to wait. */
    Optional<StepResult> tryBesideKeptLocks(LockCall call, LeaseRequest request, Exchange exchange) {
        if (request.timeout().isZero() || KeptLocks.of(exchange) == null) {
            return Optional.empty();
        }
        LeaseRequest once = request.retryCount(0); // it still serves a takeover wait, which cannot deadlock
        // The wait that follows reports a failure if it lasts.
        Optional<Lease> granted = ask(once, Runnable::run, holder -> {})
                .exceptionally(failure -> Optional.empty())
                .join();
        if (granted.isEmpty()) {
            KeptLocks.releaseBeforeWait(exchange);
        }
        return granted.map(lease -> acquired(call, granted, null, Optional.empty()));
    }

    private CompletableFuture<Optional<Lease>> ask(LeaseRequest request, Executor threads, Consumer<String> refusedBy) {
        return hasPermits()
                ? locks.acquirePermit(request, settings.getPermits(), threads)
                : locks.acquire(request, threads, refusedBy);
    }

    private boolean hasPermits() {
        return settings.getPermits() > 1;
    }

    private StepResult acquired(
            LockCall call, Optional<Lease> lease, @Nullable Throwable failure, Optional<String> holder) {
        return exchange -> {
            if (lease.isPresent()) {
                LockPurpose purpose =
                        hasPermits() ? LockPurpose.permit(call.resources()) : LockPurpose.lock(lease.get());
                locks.hold(exchange, lease.get(), purpose, settings);
                return;
            }
            ResultHeaders.notAcquired(exchange, call.resources());
            if (failure != null) {
                throw failure instanceof CancellationException
                        ? new RejectedExecutionException("stopped while waiting for lock " + call.resources())
                        : AsyncStep.cause(failure);
            }
            if (settings.isFailIfNotAcquired()) {
                throw hasPermits()
                        ? new LockNotAcquiredException(call.resources().get(0), settings.getPermits())
                        : new LockNotAcquiredException(
                                call.resources(), locks.holderOf(call.resources(), exchange), holder);
            }
        };
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failed acquisition has nothing to release
    private static void giveUp(CompletableFuture<Optional<Lease>> acquiring) {
        if (!acquiring.cancel(true)) {
            acquiring.thenAccept(lease -> lease.ifPresent(Lease::releaseAsync)); // too late to cancel
        }
    }
}
