// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.integration;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Loss;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Observes a lease on behalf of the library's own code. Thread-safe.
 *
 * <p>A lease is <i>in doubt</i> if an outage has kept it from being extended until its deadline, and its member may yet
 * prove that nobody has overtaken it (S-J0). The getters and listeners of {@link Lease} end a doubt, because the work
 * that asks may act on the answer. A watch leaves the doubt alone. So it suits bookkeeping and reports, and the places
 * where work pauses. Whatever <i>begins</i> work needs {@link #isValid}: a lease that has not ended may be in doubt.
 */
public interface LeaseWatch {

    /** Where a lease stands, from best to worst. */
    enum Phase {
        /** Nobody else holds the resources, and work may run. */
        VALID,
        /** Somebody else may hold the resources, and work must pause. */
        IN_DOUBT,
        /** The lease is lost, released or handed over, for good. */
        ENDED
    }

    /** A lease of the engine. */
    interface Source {
        LeaseWatch watch();

        /** Pauses in doubt, and returns why the work under this lease must stop; empty if it may go on. */
        default Optional<Loss> awaitLoss() {
            return watch().awaitLoss();
        }
    }

    /** Returns the watch of any lease. One that the engine has not made is never in doubt. */
    static LeaseWatch of(Lease lease) {
        return lease instanceof Source own ? own.watch() : new ForeignLeaseWatch(lease);
    }

    /**
     * Returns a watch that shows the worst phase among the leases. After each pause it checks all of them again, so no
     * commit outlives a lease that was checked before the pause.
     */
    static LeaseWatch ofAll(Collection<? extends Lease> leases) {
        List<LeaseWatch> parts = leases.stream().map(LeaseWatch::of).toList();
        return parts.size() == 1 ? parts.getFirst() : new JointLeaseWatch(parts);
    }

    /** Checks the clock, so the answer is right even after a pause of the process. */
    Phase phase();

    /** Returns why the lease has ended; empty while it is valid or in doubt. */
    Optional<Loss> loss();

    /** Returns the time until the deadline; zero unless the lease is valid. */
    Duration remaining();

    /** Runs the action once on the callback executor when the lease is lost. A release is not a loss. */
    void onLoss(Consumer<Loss> action);

    /**
     * Completes when the present doubt is over, or at once if there is none. Check the phase again then. It may
     * complete on a thread of the engine, which must not block.
     */
    CompletableFuture<?> endOfDoubt();

    /** Ends the lease as lost if it is in doubt. */
    void endDoubt();

    /** Lets a doubt outlast its usual limit of 30 s for as long as the test holds, which must not block. */
    void prolongDoubtWhile(BooleanSupplier isWorthIt);

    /** Whether the lease has been in doubt or has moved to new data, so that other calls may have failed meanwhile. */
    boolean hasMetOutage();

    default boolean isValid() {
        return phase() == Phase.VALID;
    }

    default boolean isInDoubt() {
        return phase() == Phase.IN_DOUBT;
    }

    default boolean hasEnded() {
        return phase() == Phase.ENDED;
    }

    /**
     * Pauses while the lease is in doubt, and returns whether it is valid. If not, it has ended. An interrupt ends the
     * doubt, and the thread keeps its flag.
     */
    default boolean awaitValid() {
        return awaitPhase(Duration.ofNanos(Long.MAX_VALUE)) == Phase.VALID;
    }

    /** Like {@link #awaitValid}, but returns why the lease has ended; empty if it is valid. */
    default Optional<Loss> awaitLoss() {
        return awaitValid() ? Optional.empty() : loss();
    }

    /** Like {@link #awaitValid}, but pauses for at most this time, after which the lease may still be in doubt. */
    default Phase awaitPhase(Duration longest) {
        Phase phase = phase();
        if (phase != Phase.IN_DOUBT) {
            return phase;
        }
        CompletableFuture<?> settled = new CompletableFuture<>();
        completeOutOfDoubt(settled);
        try {
            return Waiting.interruptiblyAtMost(longest, settled) ? awaitPhase(longest) : phase();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            endDoubt();
            return awaitPhase(longest);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The step completes the given future.
    private void completeOutOfDoubt(CompletableFuture<?> settled) {
        if (isInDoubt()) {
            endOfDoubt().thenRun(() -> completeOutOfDoubt(settled));
        } else {
            settled.complete(null);
        }
    }

    /** Whether the holder has ended the lease itself, by a release or a hand-over. */
    static boolean isVoluntary(Loss loss) {
        return loss.reason() == Loss.Reason.RELEASED || loss.reason() == Loss.Reason.HANDED_OVER;
    }
}
