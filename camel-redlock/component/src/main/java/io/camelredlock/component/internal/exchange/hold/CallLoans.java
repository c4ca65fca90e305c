// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import io.camelredlock.component.internal.exchange.copies.ExchangeLineage;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.integration.ThreadLocks;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.camel.Exchange;

/** Lends the lease of a route to Java code, for the time of a {@link ReentryTurn}. The release waits for that loan. */
public final class CallLoans {

    /** Takes the lease back from the code, and tells that code if the route stops waiting for it. */
    private record Return(Hold hold, ReentryTurn turn, CompletionStage<?> lenderStoppedWaiting)
            implements ThreadLocks.LoanReturn {

        /** Waits for a release that is due now, as Java code does for its own, so a large commit floods no Redis. */
        @Override
        public void run() {
            boolean wasValid = hold.watch().isValid();
            hold.doubt().endLimit();
            hold.turns().cancel(turn);
            if (wasValid) {
                hold.sentRelease().ifPresent(sent -> Waiting.on(sent.handle((_, _) -> true)));
            }
        }
    }

    private CallLoans() {}

    /**
     * Lends the lease to code that a step of the caller runs, once it is that code's turn. Empty after the timeout, and
     * if the lock has ended meanwhile.
     *
     * @throws QuorumUnreachableException if the lease is still in doubt after the timeout
     */
    public static Optional<ThreadLocks.Loan> inStep(
            Hold hold, Exchange caller, ExchangeLineage lineage, List<QueuedWork> queuedFirst, Duration timeout) {
        long began = hold.now();
        ReentryTurn turn = hold.turns().ask(lineage, true, queuedFirst);
        try {
            hold.turns().await(turn, hold.turns().timeoutFor(timeout, hold.isManual()), !timeout.isZero());
        } catch (InterruptedException leftToTheCaller) {
            Thread.currentThread().interrupt();
        }
        if (hold.watch().awaitPhase(timeout.minusNanos(hold.now() - began)) == LeaseWatch.Phase.IN_DOUBT) {
            hold.turns().cancel(turn);
            throw hold.doubt().refusal();
        }
        Thread borrower = Thread.currentThread();
        CompletableFuture<?> deserted = new CompletableFuture<>();
        turn.deserted().thenRun(() -> {
            // On the borrower's own thread, the call has returned, so no work is left behind. Only its transaction or a
            // later unlock still keeps the loan.
            if (!borrower.equals(Thread.currentThread())) {
                UnprotectedWorkWarnings.holderStopsWaiting(caller, hold.lease());
                deserted.complete(null);
            }
        });
        return loan(new Return(hold, turn, deserted), turn.isAdmitted() && !hold.isEnded());
    }

    /** Lends a valid lock that a transaction of this thread keeps. It never waits. */
    static Optional<ThreadLocks.Loan> inTransaction(Hold hold, BooleanSupplier isStillKept) {
        return hold.turns()
                .lendKept()
                .flatMap(turn -> loan(new Return(hold, turn, turn.deserted()), isStillKept.getAsBoolean()));
    }

    private static Optional<ThreadLocks.Loan> loan(Return back, boolean isGranted) {
        Hold hold = back.hold();
        if (!isGranted || hold.watch().hasEnded()) {
            hold.turns().cancel(back.turn());
            return Optional.empty();
        }
        hold.doubt().beginLimit(); // The code may pause in a transaction of its own.
        return Optional.of(new ThreadLocks.Loan(hold.lease(), hold.idle(), back));
    }
}
