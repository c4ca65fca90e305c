// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.hold;

import io.camelredlock.core.Lease;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.integration.ThreadLocks;
import io.camelredlock.core.integration.TickPatience;
import io.camelredlock.core.internal.concurrent.FailureGuard;
import io.camelredlock.core.internal.lease.HeldLease;
import io.camelredlock.core.internal.lease.LossReasons;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Knows the tick that each thread runs, and whether one of its lock calls has failed. The task may swallow such a
 * failure, and return with work undone. A call fails if it gets nothing, is given up, or loses its lease. Thread-safe.
 */
final class ThreadTicks {

    @SuppressWarnings("ThreadLocalUsage") // Each engine has ticks of its own.
    private final ThreadLocal<@Nullable Tick> ofThread = new ThreadLocal<>();

    ThreadLocks.TickEntry enter(ThreadHold hold, TickPatience patience) {
        hold.enter(ThreadHold.Need.TICK);
        Tick tick = new Tick(hold, patience, ofThread.get());
        ofThread.set(tick);
        return tick;
    }

    Optional<TickPatience> patience() {
        return Optional.ofNullable(ofThread.get()).map(tick -> tick.patience);
    }

    void noteCall(CompletableFuture<Optional<Lease>> call) {
        Tick tick = ofThread.get();
        if (tick != null) {
            tick.add(call);
        }
    }

    /** Notes the end of a blocking call. It has no lease if it has thrown. */
    void noteResult(Optional<Lease> lease) {
        Tick tick = ofThread.get();
        if (tick != null) {
            tick.add(CompletableFuture.completedFuture(lease));
        }
    }

    Runnable failureReport() {
        Tick tick = ofThread.get();
        return tick == null ? () -> {} : () -> tick.hasFailed = true;
    }

    private final class Tick implements ThreadLocks.TickEntry {

        private final ThreadHold hold;
        private final TickPatience patience;
        private final @Nullable Tick outer;

        /** Only the calls that may still fail, because a job may make millions. */
        private final Set<CompletableFuture<Optional<Lease>>> open = ConcurrentHashMap.newKeySet();

        private volatile boolean hasFailed;

        Tick(ThreadHold hold, TickPatience patience, @Nullable Tick outer) {
            this.hold = hold;
            this.patience = patience;
            this.outer = outer;
        }

        void add(CompletableFuture<Optional<Lease>> call) {
            open.add(call);
            FailureGuard.whenDone(call, (granted, failure) -> {
                Lease lease =
                        failure == null ? granted.map(CallScopedLease::unwrap).orElse(null) : null;
                if (lease instanceof HeldLease held) {
                    held.state().onEnd(_ -> settle(call));
                } else {
                    settle(call);
                }
            });
        }

        @SuppressWarnings("CollectionUndefinedEquality") // futures compare by identity
        private void settle(CompletableFuture<Optional<Lease>> call) {
            if (isFailed(call)) {
                hasFailed = true;
            }
            open.remove(call);
        }

        /** Looks at the open calls first, because the task can see a failure before {@link #settle} does. */
        @Override
        public boolean hasFailedCall() {
            return open.stream().anyMatch(Tick::isFailed) || hasFailed || hold.wasLostInReentry();
        }

        private static boolean isFailed(CompletableFuture<Optional<Lease>> call) {
            return call.isDone()
                    && (call.isCompletedExceptionally()
                            || call.resultNow().map(Tick::isLost).orElse(true));
        }

        private static boolean isLost(Lease lease) {
            return LeaseWatch.of(lease).loss().filter(LossReasons::isUnexpected).isPresent();
        }

        @Override
        public void close() {
            ofThread.set(outer);
            if (outer != null && hasFailedCall()) {
                outer.hasFailed = true; // It was a call of that tick's thread too.
            }
            hold.leave(ThreadHold.Need.TICK);
        }
    }
}
