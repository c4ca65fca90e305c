// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.LockTakenException;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.Resource;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The wait of a call with {@code skipIfTaken}, which gives up at the first sight of a holder. Neither an outage nor a
 * takeover wait shows that anybody does the work, so it waits for those until its timeout, and then throws their
 * failure.
 */
record SkippingWait(Redlock engine, LeaseRequest request, boolean isForPermit) {

    private static final Duration PAUSE = Duration.ofMillis(200);

    /** Gets a lock or a permit, or throws a {@link LockTakenException}. */
    interface Acquisition<T> {
        T acquire(LeaseRequest request) throws InterruptedException;
    }

    /** Repeats single attempts. Empty if somebody else holds. */
    <T> Optional<T> run(Acquisition<T> acquisition) throws InterruptedException {
        long began = engine.ticker().nanos();
        LeaseRequest attempt = request.retryCount(0);
        RedlockException failure = null;
        while (true) {
            try {
                return Optional.of(acquisition.acquire(attempt));
            } catch (LockTakenException taken) {
                if (failure == null || !isLeftOver(taken)) {
                    return Optional.empty();
                }
            } catch (QuorumUnreachableException outage) {
                failure = outage;
            } catch (TakeoverPendingException pending) {
                failure = pending;
                // A single attempt sits out a takeover wait for a lock, but not for a permit.
                attempt = isForPermit ? request : attempt;
            }
            Waiting.interruptiblyAtMost(
                    attempt.timeout().compareTo(PAUSE) < 0 ? attempt.timeout() : PAUSE, new CompletableFuture<>());
            Duration left = request.timeout().minusNanos(engine.ticker().nanos() - began);
            if (left.toMillis() <= 0) {
                throw failure;
            }
            attempt = attempt.timeout(left);
        }
    }

    /** A failed attempt can leave a key of this member behind, under which nobody works. */
    private boolean isLeftOver(LockTakenException taken) {
        return taken.holder().filter(engine.options().memberId()::equals).isPresent()
                && !engine.threadLocks()
                        .isHeldByAnybody(name -> request.resources().contains(Resource.lock(name)));
    }
}
