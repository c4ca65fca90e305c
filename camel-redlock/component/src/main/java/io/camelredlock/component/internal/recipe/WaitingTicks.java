// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.recipe;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.internal.lock.ComponentLocks;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The ticks that wait on this member, at most one per name. A waiting tick acquires the lock and then reads the mark,
 * so it learns of the end of the work and of the death of the worker in the same way. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // every outcome ends in the turn of a tick
public final class WaitingTicks {

    private static final String REPLACED =
            "a newer tick replaced it, because a run still had the lock or Redis was not ready";

    private final ComponentLocks locks;
    private final Map<String, Wait> waits = new HashMap<>();

    public WaitingTicks(ComponentLocks locks) {
        this.locks = locks;
    }

    /** Reads the mark first, so that a late member does not wait for the run of a later tick. */
    void offer(Tick tick) {
        tick.latest(Duration.ZERO).whenComplete((latest, unread) -> {
            if (unread == null && latest >= tick.time()) {
                tick.skip(latest);
            } else {
                enqueue(tick).run();
            }
        });
    }

    /** Drops the tick if it waits. */
    void withdraw(Tick tick, String reason) {
        Wait wait;
        synchronized (this) {
            wait = waits.get(tick.name());
            if (wait == null || wait.tick != tick) {
                return;
            }
            waits.remove(tick.name());
        }
        wait.end(reason);
    }

    /** Keeps the newer tick waiting, and returns what is left to do outside the monitor. */
    private synchronized Runnable enqueue(Tick tick) {
        Wait wait = waits.get(tick.name());
        Tick waiting = wait == null ? null : wait.tick;
        if (waiting != null && waiting.time() >= tick.time()) {
            // Equal times come from a timer that fires twice in one slot.
            return waiting.time() == tick.time() ? tick::end : () -> tick.drop(REPLACED, null);
        }
        if (wait != null && wait.canServe(tick)) {
            Tick older = wait.tick;
            wait.tick = tick;
            return () -> older.drop(REPLACED, null);
        }
        Wait next = new Wait(tick);
        waits.put(tick.name(), next);
        return () -> {
            if (wait != null) {
                wait.end(REPLACED);
            }
            next.acquire();
        };
    }

    /** Ends the wait, and returns its tick unless that has been withdrawn or replaced. */
    private synchronized Optional<Tick> take(Wait wait) {
        return waits.remove(wait.tick.name(), wait) ? Optional.of(wait.tick) : Optional.empty();
    }

    /** One acquisition of the lock, for whichever tick is the newest when it succeeds. */
    private final class Wait {

        private final LeaseRequest request;
        private final CompletableFuture<@Nullable Void> over = new CompletableFuture<>();
        private volatile Tick tick;
        private volatile @Nullable String holder;

        Wait(Tick tick) {
            this.tick = tick;
            this.request = tick.request();
        }

        /** A new acquisition could start a takeover wait again, and never finish it if ticks come faster. */
        boolean canServe(Tick newer) {
            return isUnlimited() && request.equals(newer.request());
        }

        private boolean isUnlimited() {
            return request.timeout().equals(LeaseRequest.FOREVER);
        }

        void end(String reason) {
            over.complete(null);
            tick.drop(reason, null);
        }

        void acquire() {
            try {
                CompletableFuture<Optional<Lease>> acquiring = locks.acquire(request, Runnable::run, id -> holder = id);
                over.thenRun(() -> acquiring.cancel(true));
                acquiring.whenComplete((lease, failure) -> {
                    if (failure != null) {
                        fail(failure);
                    } else {
                        lease.ifPresentOrElse(this::read, this::timedOut);
                    }
                });
            } catch (RuntimeException stopped) {
                fail(stopped);
            }
        }

        private void read(Lease lease) {
            tick.latest(request.ttl()).whenComplete((latest, unread) -> {
                if (unread == null && lease.isValid()) {
                    take(this).ifPresentOrElse(newest -> newest.decide(lease, latest), lease::releaseAsync);
                    return;
                }
                lease.releaseAsync();
                if (unread == null || isUnlimited()) {
                    acquire();
                } else {
                    fail(unread);
                }
            });
        }

        private void timedOut() {
            fail(new LockNotAcquiredException(List.of(tick.name()), Optional.empty(), Optional.ofNullable(holder)));
        }

        private void fail(Throwable failure) {
            Throwable cause = failure instanceof CancellationException
                    ? new RejectedExecutionException("the redlock component stopped while the tick waited")
                    : failure instanceof CompletionException && failure.getCause() != null
                            ? failure.getCause()
                            : failure;
            take(this).ifPresent(newest -> newest.drop(String.valueOf(cause.getMessage()), cause));
        }
    }
}
