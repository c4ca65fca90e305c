// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import io.camelredlock.component.internal.exchange.completion.WorkEnd;
import io.camelredlock.component.internal.exchange.completion.WorkOutcome;
import io.camelredlock.component.internal.exchange.copies.CopyUnitOfWork;
import io.camelredlock.component.internal.exchange.steps.IdempotentConsumerStep;
import io.camelredlock.component.internal.exchange.transaction.CurrentTransaction;
import io.camelredlock.component.internal.exchange.work.OpenWork;
import io.camelredlock.core.recipes.Once;
import java.util.Optional;
import org.apache.camel.Exchange;
import org.apache.camel.spi.UnitOfWork;
import org.apache.camel.support.ExchangeHelper;
import org.jspecify.annotations.Nullable;

/**
 * The idempotent key of one message, from the step that takes it until it is marked as done or freed. Thread-safe.
 *
 * <p>Camel drives a repository through {@code add}, {@code confirm} and {@code remove}, but those calls do not say
 * whether the work is done. {@code confirm} also comes before the commit, after a caught failure, and at the end of a
 * dead letter route. So the key follows its work with a {@link WorkEnd}, which decides, and takes Camel's calls only as
 * hints.
 *
 * <pre>
 * event                                        method      the key
 * the step has taken the lease                 begin       is in progress, and other members skip or await it
 * a redelivery repeats the failed steps        retry       stays in progress, and follows the new attempt
 * the work has ended, and is committed         atEnd       is marked as done
 * the work has failed                          atEnd       is freed; with removeOnFailure=false, it is marked
 * a lost lease has cut the work short          atEnd       is freed, whatever removeOnFailure says
 * the exchange that took it confirms it        confirm     ends its work there, as with completionEager
 * Camel removes it                             remove      is freed, unless a retry has succeeded meanwhile
 * </pre>
 *
 * <p>The methods from {@code isCompletionOf} to {@code hasFailed} answer another exchange that asks for the same key:
 * whether it would wait for itself, and whether this attempt has stopped. {@link FileKey} does the same job for a
 * folder's consumer.
 */
final class MessageKey extends TakenKey {

    private final boolean markAfterBlock;
    private final boolean isInTransaction;
    private volatile @Nullable WorkEnd work;
    private volatile IdempotentConsumerStep.@Nullable Block steps;
    private volatile boolean unwritten;
    private volatile boolean confirmed;

    /** The unit of work that has this completion, until Camel moves or runs it. */
    private volatile @Nullable UnitOfWork unit;

    /** The id of the exchange whose completions Camel has begun to run, with this one among them. */
    private volatile @Nullable String completedBy;

    MessageKey(String key, Once.Claim claim, Exchange owner, boolean markAfterBlock) {
        super(key, claim, owner, FIRST);
        this.markAfterBlock = markAfterBlock;
        isInTransaction = CurrentTransaction.isOpen(owner);
        unit = owner.getUnitOfWork();
    }

    /** Begins the work of an idempotentConsumer. */
    void begin(Exchange owner, IdempotentConsumerStep.Block block, RepositoryOperations keys) {
        steps = block;
        WorkEnd.Listener atEnd = atEnd(block.isRemoveOnFailure(), keys);
        WorkEnd begun = block.begin(owner, (outcome, failure) -> {
            if (block.equals(steps)) { // otherwise a retry has taken the key over
                atEnd.ended(outcome, failure);
            }
        });
        work = begun;
        if (markAfterBlock) {
            begun.endWithBlock();
        }
    }

    /**
     * Whether the steps of the idempotentConsumer have succeeded, and only a commit is missing. With
     * {@code markAfterBlock}, the key would be marked by now.
     */
    boolean hasPassedBlockInTransaction() {
        WorkEnd begun = work;
        return isInTransaction && !markAfterBlock && begun != null && begun.hasPassedBlock();
    }

    /**
     * Lets a redelivery of the same exchange run the steps again. With {@code removeOnFailure=false}, Camel would skip
     * it as a duplicate and hide the failure.
     */
    @Override
    boolean retry(Exchange exchange, IdempotentConsumerStep.Block block, RepositoryOperations keys) {
        WorkEnd failed = work;
        IdempotentConsumerStep.Block earlier = steps;
        if (failed == null
                || earlier == null
                || !wasTakenBy(exchange)
                || !block.repeats(earlier)
                || !failed.hasThrown()) {
            return false;
        }
        begin(exchange, block, keys);
        return true;
    }

    /**
     * Begins the work for a caller other than an idempotentConsumer. It lasts until that caller confirms the key or the
     * exchange ends.
     */
    void begin(Exchange owner, boolean removeOnFailure, RepositoryOperations keys) {
        work = OpenWork.ofExchange(owner, atEnd(removeOnFailure, keys));
    }

    private WorkEnd.Listener atEnd(boolean removeOnFailure, RepositoryOperations keys) {
        return (outcome, _) -> {
            // Work that the loss of its lease has cut short must run again, whatever removeOnFailure says.
            if ((outcome == WorkOutcome.DONE && !isCutShort())
                    || (outcome == WorkOutcome.FAILED && !removeOnFailure && isHeld())) {
                if (!keys.finishInBatch(this, () -> unwritten = true)) {
                    unwritten = true;
                }
            } else {
                unwritten = true;
                keys.releaseInBatch(this);
            }
        };
    }

    /**
     * Whether this key is among the completions of the exchange. Asking Camel would search all of them, and a shared
     * unit of work has those of all its parts.
     */
    @Override
    boolean isCompletionOf(Exchange exchange) {
        UnitOfWork holder = unit;
        if (holder != null) {
            return CopyUnitOfWork.isSameUnit(holder, exchange.getUnitOfWork());
        }
        return isCompletedBy(exchange) || (completedBy == null && super.isCompletionOf(exchange));
    }

    private boolean isCompletedBy(Exchange exchange) {
        return exchange.getExchangeId().equals(completedBy);
    }

    @Override
    public void beforeHandover(Exchange target) {
        unit = null;
    }

    /** Forgets the unit of work, because Camel may reuse a pooled one while the key awaits a commit. */
    @Override
    public void onDone(Exchange exchange) {
        completedBy = exchange.getExchangeId();
        unit = null;
    }

    @Override
    boolean waitsFor(Exchange exchange) {
        WorkEnd begun = work;
        return waitsForThisThread()
                || isOwnedBy(exchange)
                || (begun != null && OpenWork.in(exchange).contains(begun));
    }

    @Override
    boolean waitsForThisThread() {
        WorkEnd begun = work;
        return begun != null && begun.waitsForThisThread();
    }

    @Override
    Optional<String> awaitedCommit() {
        return Optional.ofNullable(work)
                .flatMap(WorkEnd::transactionThread)
                .map(thread -> "the open transaction of thread " + thread.getName());
    }

    @Override
    boolean hasStopped() {
        WorkEnd begun = work;
        return isCutShort() || (begun != null && (begun.hasFailed() || begun.hasThrown()));
    }

    @Override
    boolean hasFailed() {
        WorkEnd begun = work;
        IdempotentConsumerStep.Block block = steps;
        boolean staysTaken = begun != null && block != null && !block.isRemoveOnFailure() && begun.hasThrown();
        return begun != null && begun.hasFailed() && !staysTaken;
    }

    /** Frees the key, and all other keys that fail with the same batch. Camel would remove those one by one. */
    @Override
    boolean remove(@Nullable Exchange caller, RepositoryOperations keys) {
        if (caller != null && failsWithBatch(caller)) {
            keys.releaseAll(other -> other instanceof MessageKey part && part.failsWithBatch(caller));
            return true;
        }
        return !isMistakenForFailed(caller) && super.remove(caller, keys);
    }

    private boolean failsWithBatch(Exchange batch) {
        IdempotentConsumerStep.Block block = steps;
        return isCompletedBy(batch)
                && !wasTakenBy(batch)
                && (batch.isFailed() || ExchangeHelper.isFailureHandled(batch))
                && block != null
                && block.isRemoveOnFailure()
                && !confirmed
                && !isMistakenForFailed(batch);
    }

    /**
     * Whether Camel removes the key although its work has succeeded. It does so after a successful retry if a doCatch
     * has caught the failure of the first attempt.
     */
    private boolean isMistakenForFailed(@Nullable Exchange caller) {
        WorkEnd begun = work;
        return begun != null && caller != null && begun.isMistakenForFailed(caller);
    }

    /**
     * Ends the work now if the caller is the exchange that took the key, as with {@code completionEager}. Returns false
     * if the key has ended without being marked as done.
     */
    @Override
    boolean confirm(@Nullable Exchange caller, RepositoryOperations keys) {
        WorkEnd begun = work;
        if (begun != null && caller != null && wasTakenBy(caller)) {
            confirmed = true;
            begun.endHere(caller);
        }
        return !unwritten;
    }
}
