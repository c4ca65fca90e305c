// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.TakeoverPendingException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One caller's request for a permit. It releases a permit that arrives after the caller has given up. Thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // every outcome ends in the result
final class PermitCall {

    private final PermitLocks locks;
    private final Executor on;
    private final CompletableFuture<Optional<Lease>> result = new CompletableFuture<>();

    PermitCall(PermitLocks locks, Executor on) {
        this.locks = locks;
        this.on = on;
    }

    CompletableFuture<Optional<Lease>> result() {
        return result;
    }

    /**
     * Tries one permit after the other. Trying all at once would take the free ones for a moment, and turn away other
     * callers although there is room for them.
     */
    void tryEach(List<LeaseRequest> permits) {
        tryEach(permits, null, this::giveUp);
    }

    /** Like {@link #tryEach(List)}, but goes on with {@code otherwise} if it gets no permit, whatever the reason. */
    void tryEach(List<LeaseRequest> permits, Runnable otherwise) {
        tryEach(permits, null, _ -> {
            try {
                otherwise.run();
            } catch (RuntimeException failure) { // Nobody else would see it, and the caller would wait for ever.
                fail(failure);
            }
        });
    }

    private void tryEach(
            List<LeaseRequest> untried, @Nullable Throwable pending, Consumer<@Nullable Throwable> ifNone) {
        Optional<LeaseRequest> next = result.isDone() ? Optional.empty() : locks.choose(untried);
        if (next.isEmpty()) {
            ifNone.accept(pending);
        } else {
            List<LeaseRequest> rest =
                    untried.stream().filter(other -> !other.equals(next.get())).toList();
            follow(locks.acquire(next.get()), () -> tryEach(rest, pending, ifNone), failure -> {
                if (failure instanceof TakeoverPendingException) {
                    tryEach(rest, failure, ifNone);
                } else {
                    ifNone.accept(failure);
                }
            });
        }
    }

    private void giveUp(@Nullable Throwable failure) {
        if (failure == null) {
            deliver(() -> result.complete(Optional.empty()));
        } else {
            fail(failure);
        }
    }

    /** Gives the caller the permit if the step wins one. */
    void follow(CompletableFuture<Optional<Lease>> step, Runnable ifTaken, Consumer<Throwable> ifFailed) {
        cancelAtEnd(step);
        step.whenComplete((permit, failure) -> {
            if (failure != null) {
                ifFailed.accept(failure);
            } else if (permit.isPresent()) {
                deliver(() -> grant(permit.get()));
            } else {
                ifTaken.run();
            }
        });
    }

    void cancelAtEnd(CompletableFuture<?> step) {
        result.whenComplete((_, _) -> step.cancel(true));
    }

    void fail(Throwable failure) {
        deliver(() -> result.completeExceptionally(failure));
    }

    private void grant(Lease permit) {
        if (!result.complete(Optional.of(permit))) {
            permit.releaseAsync();
        }
    }

    private void deliver(Runnable completion) {
        try {
            on.execute(completion);
        } catch (RejectedExecutionException shutDown) {
            completion.run(); // somebody may be waiting for the result
        } catch (RuntimeException | Error noThread) {
            result.completeExceptionally(noThread);
            completion.run(); // releases the permit
        }
    }
}
