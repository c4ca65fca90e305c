// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.copies;

import io.camelredlock.component.internal.exchange.completion.WorkEnd;
import io.camelredlock.component.internal.exchange.completion.WorkOutcome;
import io.camelredlock.component.internal.exchange.transaction.OrderedCompletion;
import java.util.ArrayList;
import java.util.List;
import org.apache.camel.Exchange;
import org.apache.camel.spi.Synchronization;
import org.apache.camel.spi.UnitOfWork;
import org.apache.camel.support.UnitOfWorkHelper;
import org.jspecify.annotations.Nullable;

/**
 * One run of a parallel split, multicast or recipientList whose parts share the unit of work. Thread-safe.
 *
 * <p>After a timeout or with stopOnException, Camel completes that unit while some parts still run. So a part that
 * takes a lease keeps its completions in a {@link CopyUnitOfWork} until it ends. They then run when the whole
 * completes, or at once if it already has.
 */
public final class ParallelParts extends OrderedCompletion implements CopyUnitOfWork.Receiver {

    private final String wholeId;
    private final UnitReference sharedUnit;
    private final boolean hadCaught;

    /** Set if the exchange that is being split is itself a parallel part or a late copy. */
    private final @Nullable CopyUnitOfWork outer;

    /**
     * The completions of the parts that have ended after the step. This object runs them, because Camel may already be
     * running the whole's completions, and would ignore new ones.
     */
    private final List<Synchronization> lateCompletions = new ArrayList<>();

    private boolean stepEnded;
    private @Nullable WorkOutcome outcome;

    public ParallelParts(Exchange whole, @Nullable CopyUnitOfWork outer) {
        super(PARTS_END);
        this.wholeId = whole.getExchangeId();
        this.sharedUnit = UnitReference.to(whole.getUnitOfWork());
        this.hadCaught = WorkEnd.hasCaught(whole);
        this.outer = outer;
    }

    /** Whether the exchange is a part of this run, or a copy of one that still shares the unit of work. */
    public boolean hasPart(Exchange exchange) {
        return !wholeId.equals(exchange.getExchangeId())
                && CopyUnitOfWork.isSameUnit(sharedUnit.get(), exchange.getUnitOfWork());
    }

    public synchronized void endStep() {
        stepEnded = true;
        addToWhole(List.of(this));
    }

    private void addToWhole(List<Synchronization> completions) {
        UnitOfWork whole = outer == null ? sharedUnit.get() : outer.unit();
        if (whole != null) { // Nobody could have run the completions of a collected unit.
            CopyUnitOfWork.addAll(whole, completions);
        }
    }

    @Override
    public void copyEnded(Exchange part, UnitOfWork shared, List<Synchronization> completions) {
        synchronized (this) {
            if (outcome == null && stepEnded) {
                lateCompletions.addAll(completions);
                return;
            } else if (outcome == null) {
                addToWhole(completions);
                return;
            } else if (outcome != WorkOutcome.DONE) {
                part.setRollbackOnly(true); // a retry of the batch must not skip this part
            }
        }
        UnitOfWorkHelper.doneSynchronizations(part, completions);
    }

    @Override
    public void onDone(Exchange whole) {
        synchronized (this) {
            outcome = WorkEnd.outcomeOf(whole, hadCaught);
        }
        UnitOfWorkHelper.doneSynchronizations(whole, lateCompletions);
    }

    /** Keeps this completion with the whole, because a queue may refuse the copy that has taken the completions. */
    @Override
    public boolean allowHandover() {
        return false;
    }
}
