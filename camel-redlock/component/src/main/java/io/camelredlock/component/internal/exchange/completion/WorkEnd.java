// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.completion;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.component.internal.exchange.transaction.CompletionBatch;
import io.camelredlock.component.internal.exchange.transaction.CurrentTransaction;
import io.camelredlock.component.internal.exchange.transaction.JmsMessageTransaction;
import io.camelredlock.component.internal.exchange.transaction.OrderedCompletion;
import io.camelredlock.component.internal.exchange.transaction.WatchedTransaction;
import io.camelredlock.component.internal.support.camel.ErrorHandlerDetection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.support.ExchangeHelper;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a piece of work in a route has finally ended, and how. Thread-safe.
 *
 * <p>Work begins in one exchange, and perhaps in a transaction. It has ended when all of these have: the unit of work
 * of that exchange, each copy that took over its completions (as behind {@code seda:}), and the transaction. It is done
 * only if none of them failed. So a part of a split waits for the commit of its parent, and a dead letter channel
 * behind {@code seda:} cannot turn a failure into a success.
 *
 * <p>Work that is confined to a block of steps need not wait for the rest of its exchange once its fate is certain:
 * when the block has failed, or when its transaction has committed or rolled back. A retry can therefore begin the work
 * afresh, and the commit of {@code REQUIRES_NEW} stands whatever happens afterwards.
 *
 * <p>Keys and ticks are marked and released at that end, and locks and permits end with their last user. The
 * listener runs once, on the thread that ends the last of these. {@link WorkEndStateMachine} has the states.
 */
public final class WorkEnd {

    /** Hears how the work has ended. It gets no exchange, because Camel may have reused a pooled one by then. */
    @FunctionalInterface
    public interface Listener {
        void ended(WorkOutcome outcome, @Nullable Throwable failure);
    }

    /**
     * An exchange that is about to wait for other work.
     *
     * @param transactionThread its thread, if that is in a transaction
     * @param open the work that has begun in the exchange and in its originals
     */
    public record Dependent(@Nullable Thread transactionThread, List<WorkEnd> open) {}

    /**
     * The work of many parts that ends with one exchange, as in a split with a shared unit of work. Ending it together
     * lets the repository mark all their keys in a few round trips.
     */
    public static final class Batch {
        private final List<LegEnd> legs = new ArrayList<>();
    }

    private final String exchangeId;
    private final Listener listener;
    private final Function<Exchange, Batch> batchOf;

    /** Whether the work is confined to a block of steps. */
    private final boolean confined;

    private final Follower follower = new Follower();

    @GuardedBy("this")
    private final WorkEndStateMachine machine;

    /** Whether a doCatch had caught a failure before the work began, as in a retry. */
    private volatile boolean hadCaught;

    /** Whether Camel has begun to run the completions. */
    private volatile boolean completing;

    private volatile boolean endsWithBlock;
    private volatile boolean hasPassedBlock;

    public WorkEnd(Exchange exchange, Listener listener, boolean confined, Function<Exchange, Batch> batchOf) {
        this.batchOf = batchOf;
        this.exchangeId = exchange.getExchangeId();
        this.listener = listener;
        this.confined = confined;
        this.machine = new WorkEndStateMachine(confined);
    }

    public WorkEnd begin(Exchange exchange) {
        hadCaught = hasCaught(exchange);

        exchange.getExchangeExtension().addOnCompletion(lastLeg());
        exchange.getExchangeExtension().addOnCompletion(follower);
        watchTransaction(exchange);
        return this;
    }

    private synchronized LegEnd lastLeg() {
        return new LegEnd(machine.last());
    }

    private void watchTransaction(Exchange exchange) {
        WatchedTransaction current = CurrentTransaction.current(exchange);
        WatchedTransaction ofMessage = JmsMessageTransaction.around(exchange);
        Consumer<WatchedTransaction.Result> end = result -> change(state -> state.transactionEnded(result));
        if (current != null || ofMessage != null) {
            change(state -> state.joinTransaction(Thread.currentThread()));
        }
        if (current != null) {
            CurrentTransaction.watch(current, result -> {
                if (result == WatchedTransaction.Result.PASSED && ofMessage != null) {
                    ofMessage.watch(end);
                } else {
                    end.accept(result);
                }
            });
        } else if (ofMessage != null) {
            ofMessage.watch(end);
        }
    }

    /**
     * Reports that the exchange has come back to the step that began the work, so an earlier rollback no longer counts.
     */
    public void beginAgain(Exchange exchange) {
        hadCaught = hasCaught(exchange);
        if (forgetRollback()) {
            watchTransaction(exchange);
        }
    }

    private synchronized boolean forgetRollback() {
        return isOpen() && machine.beginAgain();
    }

    public synchronized boolean isOpen() {
        return machine.state() != WorkEndStateMachine.State.ENDED;
    }

    /**
     * Whether the work ends with the unit of work of the exchange, which a copy may share with the one that began it.
     */
    public synchronized boolean endsWithUnitOf(Exchange exchange) {
        return isRunningIn(exchange, machine);
    }

    /**
     * Whether a doCatch has caught a failure that an error handler passed on. Camel leaves that handler's marks set, so
     * the exchange looks failed from then on. The flag errorHandlerHandled is null if no handler has run, true if one
     * has handled the failure, and false if one has passed it on. An exchange that runs on with false must have been
     * caught.
     */
    public static boolean hasCaught(Exchange exchange) {
        return Boolean.FALSE.equals(exchange.getExchangeExtension().getErrorHandlerHandled());
    }

    /** Whether Camel is completing the exchange as failed only because of a failure from before this work. */
    public boolean isMistakenForFailed(Exchange exchange) {
        return completing
                && ExchangeHelper.isFailureHandled(exchange)
                && verdictOf(exchange).isDone();
    }

    private WorkEndStateMachine.Verdict verdictOf(Exchange exchange) {
        WorkOutcome outcome = outcomeOf(exchange, hadCaught);
        if (outcome == WorkOutcome.DONE) {
            return WorkEndStateMachine.Verdict.DONE;
        }
        Throwable caught = exchange.getProperty(ExchangePropertyKey.EXCEPTION_CAUGHT, Throwable.class);
        return new WorkEndStateMachine.Verdict(
                outcome, exchange.getException() != null ? exchange.getException() : caught);
    }

    /**
     * Returns the outcome that the exchange shows now. A failure counts even if an error handler has dealt with it,
     * unless the handler let the route continue.
     *
     * @param hadCaught whether {@link #hasCaught} was true before the work began, as it is in a retry
     */
    public static WorkOutcome outcomeOf(Exchange exchange, boolean hadCaught) {
        boolean isHandled = hadCaught
                ? Boolean.TRUE.equals(exchange.getExchangeExtension().getErrorHandlerHandled())
                : ExchangeHelper.isFailureHandled(exchange);
        if (exchange.isFailed() || isHandled) {
            return WorkOutcome.FAILED;
        }
        return exchange.isRollbackOnly() || exchange.isRollbackOnlyLast() ? WorkOutcome.ROLLED_BACK : WorkOutcome.DONE;
    }

    /** Whether it is already certain that the work will not be done, and it has left its block. */
    public synchronized boolean hasFailed() {
        return machine.hasFailed();
    }

    /** Whether the work waits for a transaction of the calling thread, which therefore must not wait for the work. */
    public synchronized boolean waitsForThisThread() {
        return machine.waitsForTransactionOf(Thread.currentThread());
    }

    /**
     * Whether the work cannot end before the dependent has: it waits for its transaction, or for its steps after {@code
     * seda:}.
     */
    public synchronized boolean waitsFor(Dependent dependent) {
        return machine.waitsForTransactionOf(dependent.transactionThread())
                || (machine.isHandedOn() && dependent.open().contains(this));
    }

    /**
     * Ends a deadlock: the work no longer waits for the exchange that waits for it. A later failure of that exchange no
     * longer undoes the work.
     */
    public void stopWaitingFor(Dependent dependent) {
        change(state -> state.stopWaiting(
                dependent.transactionThread(), dependent.open().contains(this)));
    }

    /** Returns the thread of the transaction for which the work waits, if any. */
    public synchronized Optional<Thread> transactionThread() {
        return machine.transactionThread();
    }

    /** Whether a step of the work has thrown. */
    public synchronized boolean hasThrown() {
        return machine.hasThrown();
    }

    /** Ends the work with the present state of the exchange. Only its transaction can still delay or undo it. */
    public void endHere(Exchange exchange) {
        change(state -> state.endHere(verdictOf(exchange)));
    }

    /**
     * Reports that the exchange has left the block of {@code OpenWork.ofBlock}.
     *
     * @param failureIsFinal whether no member may repeat work that has thrown. It then lasts to the end of its
     *     exchange, which may still retry
     */
    public void leaveBlock(Exchange exchange, boolean failureIsFinal) {
        change(state -> {
            WorkEndStateMachine.Verdict shown = verdictOf(exchange);
            hasPassedBlock = shown.isDone();
            // In onCompletion, Camel is already running the completions, and ignores new ones.
            state.leaveBlock(
                    shown,
                    failureIsFinal,
                    (endsWithBlock && shown.isDone()) || ErrorHandlerDetection.isInCompletion(exchange));
        });
    }

    /**
     * Makes the work independent of its transaction and of the steps after its block. It still waits for a copy that
     * the block has handed it to. Call this right after {@code OpenWork.ofBlock}.
     */
    public void endWithBlock() {
        endsWithBlock = true;
        change(state -> state.stopWaiting(Thread.currentThread(), false));
    }

    /** Whether the exchange has left the block without a failure. */
    public boolean hasPassedBlock() {
        return hasPassedBlock;
    }

    /**
     * Reports that markRollbackOnlyLast has rolled back the outermost transaction of the exchange. Camel clears that
     * mark, so work that began before the transaction would look done.
     */
    public void afterSilentRollback(Exchange exchange) {
        change(state -> {
            if (isRunningIn(exchange, state)) {
                state.rolledBackSilently();
            }
        });
    }

    private boolean isRunningIn(Exchange exchange, WorkEndStateMachine state) {
        return state.running().stream()
                .map(LegEnd::new)
                .anyMatch(exchange.getExchangeExtension()::containsOnCompletion);
    }

    /**
     * Checks whether a step that has just passed the work on to another exchange has succeeded. A full seda queue takes
     * the completions, and then throws.
     */
    public void afterSend(Exchange exchange) {
        change(state -> {
            if (outcomeOf(exchange, hadCaught) != WorkOutcome.FAILED) {
                state.sendSucceeded(Thread.currentThread());
            } else if (exchange.getException() != null && state.sendFailed(Thread.currentThread())) {
                exchange.getExchangeExtension().addOnCompletion(follower);
            }
        });
    }

    /**
     * Applies an event to the state machine. It calls the listener outside the monitor, because that may wait for
     * Redis.
     */
    private void change(Consumer<WorkEndStateMachine> event) {
        Optional<WorkEndStateMachine.Verdict> end;
        synchronized (this) {
            if (!isOpen()) {
                return;
            }
            event.accept(machine);
            end = machine.advance();
        }
        end.ifPresent(verdict -> listener.ended(verdict.outcome(), verdict.failure()));
    }

    /**
     * Reports that one of the exchanges which carry the work has ended, and with it that exchange's <i>leg</i> of the
     * work. It stays with its exchange when Camel moves the other completions.
     */
    private final class LegEnd extends OrderedCompletion {

        private final WorkEndStateMachine.Leg leg;

        LegEnd(WorkEndStateMachine.Leg leg) {
            super(confined ? KEYS_END : LOCKS_END);
            this.leg = leg;
        }

        @Override
        public void onDone(Exchange exchange) {
            List<LegEnd> ofParts = batchOf.apply(exchange).legs;
            if (!ofParts.isEmpty()) {
                List<LegEnd> due = List.copyOf(ofParts);
                ofParts.clear();
                CompletionBatch.end(due, part -> part.end(exchange));
            }
            end(exchange);
        }

        private void end(Exchange exchange) {
            change(state -> state.legEnded(leg, verdictOf(exchange)));
        }

        @Override
        public boolean allowHandover() {
            return false;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof LegEnd end && leg.equals(end.leg);
        }

        @Override
        public int hashCode() {
            return leg.hashCode();
        }
    }

    /** Moves with the completions of the exchange, and makes the work wait for each exchange that takes them over. */
    private final class Follower extends OrderedCompletion {

        private volatile boolean moved;

        Follower() {
            super(FIRST);
        }

        /**
         * Runs before the completions that end the work. It collects the legs of all parts that end with this exchange,
         * so that the first of those completions can end them in one batch.
         */
        @Override
        public void onDone(Exchange exchange) {
            completing = true;
            if (confined && !exchangeId.equals(exchange.getExchangeId()) && !moved) {
                batchOf.apply(exchange).legs.add(lastLeg());
            }
        }

        @Override
        public void beforeHandover(Exchange target) {
            moved = true;
            change(state -> state.handOn(Thread.currentThread())
                    .map(LegEnd::new)
                    .ifPresent(target.getExchangeExtension()::addOnCompletion));
        }
    }
}
