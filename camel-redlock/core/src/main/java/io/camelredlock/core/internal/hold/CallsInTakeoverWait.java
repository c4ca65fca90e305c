// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.hold;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.TakeoverDelay;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.integration.ThreadLocks;
import io.camelredlock.core.spi.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Decides what a takeover wait means for a call. A blocking call from the route of a queue sits the wait out, as a step
 * does, because the queue would give its message up. So does any call from the repeat of a job. All others fail at
 * their timeout. Thread-safe.
 *
 * @param delay returns the takeover wait that the engine knows of
 * @param isOfQueue whether this thread works for the route of a queue
 * @param isOfRepeat whether this thread repeats a tick
 */
record CallsInTakeoverWait(
        Ticker ticker, Supplier<Optional<TakeoverDelay>> delay, BooleanSupplier isOfQueue, BooleanSupplier isOfRepeat) {

    /** A step is held back no longer either. */
    private static final Duration LONGEST = Duration.ofHours(1);

    /** An attempt sits out only a wait that is shorter than its timeout. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    private static final String ADVICE = " If a message listener has made this call, it needs the error handler from"
            + " the manual's page reference/starter.md, or it may skip the message.";

    Optional<Lease> acquire(LeaseRequest request, ThreadLocks.Acquisition acquisition) throws InterruptedException {
        boolean hasLimit = !request.timeout().isZero() && request.timeout().compareTo(LeaseRequest.FOREVER) < 0;
        try {
            return hasLimit && isOfQueue.getAsBoolean()
                    ? sitOut(request, acquisition)
                    : acquisition.run(inRepeat(request));
        } catch (TakeoverPendingException pending) {
            throw new TakeoverPendingException(pending.getMessage() + ADVICE, pending.remaining(), pending.votes());
        }
    }

    /**
     * Adds the known wait to the timeout, if this thread repeats a tick. The outage that has cut the run off may have
     * swallowed a grant, which costs that name a takeover wait. The repeat would fail the same call again, and count as
     * done. A call without a timeout still makes only one attempt.
     */
    LeaseRequest inRepeat(LeaseRequest request) {
        if (!isOfRepeat.getAsBoolean() || request.timeout().compareTo(LeaseRequest.FOREVER) >= 0) {
            return request;
        }
        return delay.get()
                .map(wait -> request.retryCount(request.timeout().isZero() ? 0 : request.retryCount())
                        .timeout(request.timeout().plus(wait.remaining()).plus(MARGIN)))
                .orElse(request);
    }

    /** Adds the wait to the timeout, and asks again if it was longer than the engine knew. */
    private Optional<Lease> sitOut(LeaseRequest request, ThreadLocks.Acquisition acquisition)
            throws InterruptedException {
        long began = ticker.nanos();
        Duration due = knownWait();
        while (true) {
            try {
                Optional<Lease> lease =
                        acquisition.run(request.timeout(request.timeout().plus(due)));
                if (lease.isPresent() || due.isPositive()) {
                    return lease;
                }
                // A caller that sits out a new wait has the keys meanwhile, and so looks like a holder.
                due = knownWait();
                if (!due.isPositive()) {
                    return lease;
                }
            } catch (TakeoverPendingException pending) {
                if (ticker.nanos() - began > LONGEST.toNanos()) {
                    throw pending;
                }
                due = pending.remaining();
            }
        }
    }

    private Duration knownWait() {
        return delay.get()
                .filter(TakeoverDelay::everyLock)
                .map(TakeoverDelay::remaining)
                .orElse(Duration.ZERO);
    }
}
