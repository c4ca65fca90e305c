// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.internal.exchange.activity.ExchangeActivity;
import io.camelredlock.component.internal.exchange.copies.CopyUnitOfWork;
import io.camelredlock.component.internal.exchange.copies.LateCopy;
import io.camelredlock.component.internal.exchange.copies.SharedSends;
import io.camelredlock.component.internal.exchange.copies.StepInProgress;
import io.camelredlock.component.internal.exchange.hold.HoldingExchange;
import io.camelredlock.component.internal.exchange.hold.TransactionHolds;
import io.camelredlock.component.internal.support.camel.ExchangeCopyKinds;
import java.util.List;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.jspecify.annotations.Nullable;

/**
 * One pass through a step by an exchange that has to do with leases. It is the callback of that step, so it sees the
 * exchange enter and leave. Thread-safe.
 *
 * <pre>
 * who is told        on entering                              on leaving
 * CopyUnitOfWork     a part or late copy is in a step         it has left the step
 * ExchangeWork       copies see that their original waits     it waits no longer, and takes their results back
 * ExchangeActivity   the work under the leases goes on        the same, and a failure
 * HaltedWork         a handler of a lost lock runs            the exchange is between two steps
 * QueueSend, WorkEnd                                          a send has succeeded or failed
 * </pre>
 */
public final class StepPass implements AsyncCallback {

    /**
     * The properties of Camel that we restore after a step. If a step removed them, {@link LossCheck} would take a dead
     * letter route for ordinary work, and fail it.
     */
    private static final List<ExchangePropertyKey> SAVED = List.of(
            ExchangePropertyKey.TO_ENDPOINT,
            ExchangePropertyKey.FAILURE_ENDPOINT,
            ExchangePropertyKey.ON_COMPLETION,
            ExchangePropertyKey.TRY_ROUTE_BLOCK,
            ExchangePropertyKey.CORRELATION_ID);

    private final ExchangeWork work;
    private final StepFacts facts;
    private final Exchange exchange;
    private final AsyncCallback callback;
    private final List<HoldingExchange> holders;
    private final boolean isOrdinary;
    private final @Nullable Object[] saved = new Object[SAVED.size()];
    private final @Nullable CopyUnitOfWork ownUnit;
    private final boolean isNestedInUnit;
    private final @Nullable StepInProgress outer;
    private final StepInProgress step;

    /** Enters the step. The caller must call {@link #freeThread} when the step returns, even if it has not ended. */
    public StepPass(ExchangeWork work, StepFacts facts, Exchange exchange, AsyncCallback callback) {
        this.work = work;
        this.facts = facts;
        this.exchange = exchange;
        this.callback = callback;
        holders = work.holders();
        isOrdinary = !holders.isEmpty() && !facts.isForFailures() && !HandlerSteps.isInErrorHandler(exchange);
        for (int i = 0; i < saved.length; i++) {
            saved[i] = exchange.getProperty(SAVED.get(i));
        }
        SharedSends.expect(exchange);
        ownUnit = work.ownUnit(exchange);
        isNestedInUnit = ownUnit != null && ownUnit.enterStep();
        if (ownUnit != null && ownUnit.receiver() instanceof LateCopy && !holders.isEmpty()) {
            ExchangeWork.beforeLease(exchange); // Its sends must not move the completions beside other threads.
        }
        // Nobody waits for the copy of a parallel onCompletion, so it is cut off before it enters its step. But once it
        // has locks of its own, a new cut would separate it from them, and it could not re-enter them.
        if (facts.isSentAway() && holders.stream().noneMatch(holder -> holder.activity.isOwnedBy(exchange))) {
            work.cutOff(exchange);
        }
        if (facts.sharesUnit()) {
            work.expectSendersInUnit();
        }
        outer = work.step(); // From here on the order matters: the calls below read the step that has begun.
        step = work.enter(facts.kind(), exchange);
        noteActivity();
        HaltedWork.inStep(exchange, facts.isOfHandler() || facts.isForFailures());
        if (facts.pollsQueue()) {
            SentLocks.beforePoll(exchange, step, facts.pollHasTimeout());
        }
    }

    /** Returns what we know of the exchange before the step. Null if that is nothing, which costs no memory. */
    public static @Nullable ExchangeWork findWork(StepFacts facts, Exchange exchange) {
        RouteLockLender.noteCaller(exchange);
        TransactionHolds kept = TransactionHolds.ofThread();
        ExchangeWork work =
                kept != null || facts.sharesUnit() ? ExchangeWork.of(exchange) : ExchangeWork.find(exchange);
        if (facts.isOutermost() && LateCopy.isOne(exchange, work == null ? null : work.step())) {
            work = ExchangeWork.of(exchange);
            work.beginLateCopy(exchange);
        }
        if (work != null && kept != null) {
            work.kept = new TransactionHolds.Caller(kept, exchange.getExchangeId()); // The step may change the thread.
        }
        return work;
    }

    /** Whether the step needs a pass. Most do not. */
    public static boolean isNeeded(ExchangeWork work, StepFacts facts) {
        return work.isNearLeases() || facts.sharesUnit() || facts.polls() || TransactionHolds.ofThread() != null;
    }

    /** Uses no iterator or lambda, which would be allocated for every step. StepCostIT counts those bytes. */
    private void noteActivity() {
        StepInProgress split = ExchangeCopyKinds.isPart(exchange) ? step.split() : null;
        for (int i = 0; i < holders.size(); i++) {
            ExchangeActivity activity = holders.get(i).activity;
            activity.noteArrival(exchange);
            activity.steps.begin(step, facts.mayDropExchange());
            activity.lanes.countStep(1);
            if (split != null) {
                activity.parts.add(step, split);
            }
        }
    }

    public void freeThread() {
        step.freeThread();
        for (int i = 0; i < holders.size(); i++) {
            holders.get(i).activity.lanes.countStep(-1);
        }
    }

    /**
     * Ends the step, and puts the exchange back where it was. Call this for a step that throws, and so reports no end.
     */
    public void endStep() {
        if (step.end(exchange)) {
            work.reclaim(exchange);
            work.moveTo(outer, exchange);
        }
    }

    @Override
    public void done(boolean sync) {
        try {
            leave();
        } finally {
            callback.done(sync);
        }
    }

    private void leave() {
        if (ExchangeWork.wereCleared(exchange)) {
            restoreProperties();
        }
        endStep();
        if (isOrdinary) {
            HandlerSteps.afterOrdinaryStep(work, exchange);
        }
        for (int i = 0; i < holders.size(); i++) {
            holders.get(i).activity.steps.end(exchange, StepInProgress.originOf(outer, exchange));
        }
        HaltedWork.afterStep(exchange);
        if (facts.sends()) {
            OpenWork.in(exchange).forEach(outcome -> outcome.afterSend(exchange));
        }
        if (ownUnit != null) {
            ownUnit.leaveStep(exchange, isNestedInUnit);
        }
    }

    private void restoreProperties() {
        for (int i = 0; i < saved.length; i++) {
            if (saved[i] != null && exchange.getProperty(SAVED.get(i)) == null) {
                exchange.setProperty(SAVED.get(i), saved[i]);
            }
        }
    }
}
