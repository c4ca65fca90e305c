// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.completion;

import io.camelredlock.component.internal.exchange.transaction.WatchedTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The decisions of {@link WorkEnd}, without Camel. Not thread-safe.
 *
 * <p>Work has a <i>leg</i> in the exchange that began it, and one more in each exchange that took over its completions.
 * Each event ends legs, leaves the block or ends the transaction. {@link #advance} then moves the state forward:
 *
 * <pre>
 * state            the work waits for   next state
 * IN_BLOCK         its block of steps   RUNNING, after leaveBlock, endHere or the end of the first leg
 * RUNNING          its legs             AWAITING_COMMIT, when no leg is left
 * AWAITING_COMMIT  its transaction      ENDED, at once if it has none, or after transactionEnded or stopWaiting
 * ENDED            nothing
 * </pre>
 *
 * <p>The first failure decides the outcome. A rollback counts unless the exchange begins the work again.
 */
final class WorkEndStateMachine {

    enum State {
        IN_BLOCK,
        RUNNING,
        AWAITING_COMMIT,
        ENDED
    }

    /** The state of the work, as an exchange shows it at one moment. */
    record Verdict(WorkOutcome outcome, @Nullable Throwable failure) {

        static final Verdict DONE = new Verdict(WorkOutcome.DONE, null);

        boolean isDone() {
            return outcome == WorkOutcome.DONE;
        }
    }

    /** The stretch of the work that one exchange carries. */
    static final class Leg {

        private final @Nullable Leg from;

        /** The thread that is handing the work to this exchange. Null once its step has succeeded. */
        private @Nullable Thread sender;

        private Leg(@Nullable Leg from, @Nullable Thread sender) {
            this.from = from;
            this.sender = sender;
        }
    }

    private final boolean confined;
    final Leg first = new Leg(null, null);
    private final List<Leg> running = new ArrayList<>(List.of(first));

    private State state;
    private Verdict verdict = Verdict.DONE;

    /** The leg of the exchange that has the completions now. */
    private Leg last = first;

    /** Set while the work waits for a transaction. */
    private @Nullable Thread transactionThread;

    /** Set if a transaction has rolled back, while the exchange goes on and may retry. */
    private boolean isRolledBack;

    WorkEndStateMachine(boolean confined) {
        this.confined = confined;
        this.state = confined ? State.IN_BLOCK : State.RUNNING;
    }

    /** Call this after each event. It returns the final verdict once, when the work ends. */
    Optional<Verdict> advance() {
        if (state == State.RUNNING && running.isEmpty()) {
            state = State.AWAITING_COMMIT;
        }
        if (state != State.AWAITING_COMMIT || transactionThread != null) {
            return Optional.empty();
        }
        state = State.ENDED;
        return Optional.of(verdict.isDone() && isRolledBack ? new Verdict(WorkOutcome.ROLLED_BACK, null) : verdict);
    }

    State state() {
        return state;
    }

    Leg last() {
        return last;
    }

    List<Leg> running() {
        return List.copyOf(running);
    }

    boolean hasFailed() {
        return state != State.IN_BLOCK && (!verdict.isDone() || (isRolledBack && confined));
    }

    boolean hasThrown() {
        return verdict.outcome() == WorkOutcome.FAILED;
    }

    Optional<Thread> transactionThread() {
        return Optional.ofNullable(transactionThread);
    }

    boolean waitsForTransactionOf(@Nullable Thread thread) {
        return thread != null && thread.equals(transactionThread);
    }

    /** Whether another exchange continues the work, while the one that began it still runs. */
    boolean isHandedOn() {
        return !first.equals(last) && running.contains(first);
    }

    void joinTransaction(Thread thread) {
        transactionThread = thread;
    }

    /** Forgets a rollback, and returns whether there was one. */
    boolean beginAgain() {
        boolean wasUndone = isRolledBack;
        isRolledBack = false;
        return wasUndone;
    }

    /**
     * Records the end of the transaction. A commit or a rollback makes the fate of a block certain, so the rest of its
     * exchange no longer counts.
     */
    void transactionEnded(WatchedTransaction.Result result) {
        if (transactionThread == null) {
            return;
        }
        transactionThread = null;
        isRolledBack |= result == WatchedTransaction.Result.ROLLED_BACK;
        if (confined && result != WatchedTransaction.Result.PASSED) {
            running.remove(first);
        }
    }

    /** Records that a transaction which began after the work has rolled back without failing the exchange. */
    void rolledBackSilently() {
        isRolledBack = true;
        if (confined && state != State.IN_BLOCK) {
            running.remove(first);
        }
    }

    void stopWaiting(@Nullable Thread forTransactionOf, boolean forFirstLeg) {
        if (waitsForTransactionOf(forTransactionOf)) {
            transactionThread = null;
        }
        if (forFirstLeg && isHandedOn()) {
            running.remove(first);
        }
    }

    void endHere(Verdict shown) {
        record(shown);
        outOfBlock();
        running.clear();
    }

    /**
     * Reports that the exchange has left the block. If the work has failed, it ends there, so that a retry can begin it
     * afresh.
     *
     * @param failureIsFinal whether no member may repeat work that has thrown, which then lasts for its whole exchange
     * @param isLastEvent whether the work must not wait for the end of the exchange
     */
    void leaveBlock(Verdict shown, boolean failureIsFinal, boolean isLastEvent) {
        outOfBlock();
        if (!shown.isDone()) {
            transactionThread = null;
            record(shown);
        }
        if (isLastEvent || ((isRolledBack || !shown.isDone()) && !(failureIsFinal && hasThrown()))) {
            end(first, shown);
        }
    }

    void legEnded(Leg leg, Verdict shown) {
        if (leg.equals(first)) {
            outOfBlock(); // an Error may have left the block without a callback
        }
        if (running.contains(leg)) {
            end(leg, shown);
        }
    }

    /**
     * Makes the work wait for a further exchange, which takes over the completions. Empty if the work no longer needs
     * that exchange.
     */
    Optional<Leg> handOn(Thread sender) {
        if (!running.contains(last)) {
            return Optional.empty();
        }
        last = new Leg(last, sender);
        running.add(last);
        return Optional.of(last);
    }

    void sendSucceeded(Thread sender) {
        if (sender.equals(last.sender)) {
            last.sender = null;
        }
    }

    /** Undoes the latest {@link #handOn} of this thread, because its send has failed. Returns whether there was one. */
    boolean sendFailed(Thread sender) {
        Leg from = last.from;
        if (from == null || !sender.equals(last.sender)) {
            return false;
        }
        running.remove(last);
        last = from;
        return true;
    }

    private void outOfBlock() {
        if (state == State.IN_BLOCK) {
            state = State.RUNNING;
        }
    }

    private void end(Leg leg, Verdict shown) {
        running.remove(leg);
        record(shown);
        if (!shown.isDone()) {
            // Drop a hand-over that no step has confirmed: it went to a dead letter queue, which may have refused it.
            running.removeIf(next -> leg.equals(next.from) && next.sender != null);
        }
    }

    private void record(Verdict shown) {
        if (verdict.isDone()) {
            verdict = shown;
        }
    }
}
