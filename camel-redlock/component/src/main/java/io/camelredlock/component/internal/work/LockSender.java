// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.work;

import io.camelredlock.component.internal.camel.ExchangeCopyKinds;
import io.camelredlock.component.internal.camel.PrivateFields;
import io.camelredlock.component.internal.transaction.OrderedCompletion;
import java.util.List;
import java.util.function.Consumer;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.spi.UnitOfWork;
import org.jspecify.annotations.Nullable;

/**
 * An exchange that has the locks of steps, and may hand them on to a queue. Thread-safe.
 *
 * <p>Camel moves the completions of an exchange to its copy behind {@code seda:}, which then owns the locks: only it may extend
 * them, hand them over, or release them for everybody. But the sender's later steps still need them, so it keeps a
 * {@link SenderShare} in each. <b>A lease lasts until its owner and all its shares have ended.</b> Each further queue adds a
 * share. A share only puts off the release, and {@link ReentryTurns} alone decides who enters.
 *
 * <pre>
 * the sender                                             its share
 * ends                                                   ends, or goes to {@link KeptLocks} until the commit
 * is a copy made by code, and leaves its route           the same, because its unit of work may have ended long before
 * is a pooled part of a split                            ends at the send, because Camel may never complete that part
 * runs a release step                                    ends, unless its transaction needs it
 * asks for the lock again, polls a queue, or hands on
 *   another lock                                         ends, because the sender makes way
 * is about to wait for something else that is taken      ends with a warning, because the other side may need this lock
 * outlasts both the queue and maxHold                    ends with a warning, and the sender goes on
 * </pre>
 */
final class LockSender {

    private final ExchangeLineage lineage;

    /** The exchange from which this one has the locks. Null if it has acquired them, and once its send cannot fail any more. */
    private volatile @Nullable LockSender previous;

    private final boolean hasAcquired;

    /** Null before the first step of a queued exchange, and after the end, because its copies would keep it in the heap. */
    private volatile @Nullable UnitOfWork unit;

    private volatile List<SenderShare> shares = List.of();
    private volatile boolean hasArrived;
    private volatile boolean finished;

    LockSender(ExchangeLineage lineage, @Nullable LockSender previous) {
        this.lineage = lineage;
        this.previous = previous;
        this.hasAcquired = previous == null;
        this.unit = lineage.unit().get();
        this.hasArrived = unit != null;
    }

    boolean hasArrived() {
        return hasArrived;
    }

    void arriveIn(Exchange exchange) {
        unit = exchange.getUnitOfWork();
        hasArrived = exchange.getUnitOfWork() != null;
        previous = null; // A route that feeds itself would build an endless chain.
    }

    /** Keeps a share in each of the locks, and ends the shares of earlier rounds. */
    void handOn(List<ExchangeLock> locks, Exchange receiver) {
        UnitOfWork own = unit;
        if (own == null || finished || locks.isEmpty() || ParallelParts.isSameUnit(own, receiver.getUnitOfWork())) {
            return;
        }
        List<SenderShare> earlier = SenderShares.ownedBy(own);
        shares = locks.stream()
                .map(lock -> new SenderShare(
                        lock, hasAcquired ? lock.site().exchangeId() : lineage.exchangeId(), receiver.getExchangeId()))
                .toList();
        shares.forEach(share -> SenderShares.add(own, share));
        earlier.stream()
                .filter(share -> !share.wentTo(receiver) && !isOfOriginal(share))
                .forEach(SenderShare::endRound);
        if (finished) { // A late copy in the unit of work has sent them, and the end has missed the shares.
            shares.forEach(SenderShare::end);
        }
    }

    /**
     * Lets the shares of a copy that code has made end with its route. Such a copy runs in the unit of work of its original. If that
     * has ended, nothing would end the shares. If it has not, the original may be waiting for another copy that needs the lock.
     */
    void afterSend(Exchange sender, Consumer<Exchange> endShares) {
        if (shares.isEmpty() || !lineage.exchangeId().equals(sender.getExchangeId())) {
            return;
        }
        if (isPooledPart(sender)) {
            endShares.accept(sender);
        } else if (isCodesCopy(sender)) {
            sender.getExchangeExtension()
                    .addOnCompletion(new ExchangeEndReporter(OrderedCompletion.LOCKS_END, lineage, true, endShares));
        }
    }

    /** Camel does not complete a part that it has taken from its pool, so only the queue can release its locks. */
    private static boolean isPooledPart(Exchange sender) {
        return ExchangeCopyKinds.isPart(sender)
                && sender.getContext()
                        .getCamelContextExtension()
                        .getProcessorExchangeFactory()
                        .isPooled();
    }

    /** The lineage knows no original that had nothing to do with locks. Camel's own copies keep its id, or name it. */
    boolean isCodesCopy(Exchange sender) {
        UnitOfWork own = unit;
        if (own == null || !lineage.origins().isEmpty()) {
            return lineage.isCodesCopy();
        }
        return PrivateFields.read(PartUnitOfWork.behind(own), "exchange", Exchange.class) instanceof Exchange original
                && !original.getExchangeId().equals(sender.getExchangeId())
                && !original.getExchangeId().equals(sender.getProperty(ExchangePropertyKey.CORRELATION_ID));
    }

    /** A part that hands on a lock of its own does not speak for the exchange that was split. */
    private boolean isOfOriginal(SenderShare share) {
        if (lineage.exchangeId().equals(share.senderId())) { // Sequential parts store their locks in the original.
            return shares.stream().noneMatch(later -> later.senderId().equals(share.senderId()));
        }
        return lineage.origins().stream().anyMatch(step -> step.exchangeId().equals(share.senderId()));
    }

    /** Undoes a send that the queue has refused, and returns the exchange that has the locks again. */
    LockSender refuse() {
        LockSender sender = previous;
        if (sender == null) {
            return this;
        }
        sender.takeShares().forEach(SenderShare::end);
        return sender;
    }

    /** Returns the shares, which the caller must end or leave to a transaction. */
    List<SenderShare> finish() {
        finished = true;
        List<SenderShare> taken = takeShares();
        unit = null;
        return taken;
    }

    private List<SenderShare> takeShares() {
        List<SenderShare> taken = shares;
        UnitOfWork own = unit;
        if (own != null && !taken.isEmpty()) {
            shares = List.of();
            taken.forEach(share -> SenderShares.remove(own, share));
        }
        return taken;
    }
}
