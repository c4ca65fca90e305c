// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import io.camelredlock.component.internal.exchange.activity.ExchangeActivity;
import io.camelredlock.component.internal.exchange.copies.ExchangeLineage;
import io.camelredlock.component.internal.exchange.hold.ReentryCount.LockEntry;
import io.camelredlock.component.internal.exchange.transaction.WatchedTransaction;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * The use of one {@link Hold} by one exchange, and by the copies that run in its unit of work. Thread-safe.
 *
 * <p>Only what a step has taken follows a send to a queue, and not what a policy holds for its block. The
 * exchange is then a <i>sender</i>: it keeps the lease held, but must enter again to extend it or hand it over. Its
 * first queued exchange becomes the next holder, for which all entrants wait. Those of later sends keep the lease held
 * too, but take turns to enter it, so that none waits for one that is queued behind it.
 *
 * <p>A use has three ends. After {@link #finish}, the next holder may enter, but the lease stays held. After {@link
 * #end}, the exchange is no user any more. {@link #giveUp} is an end before that of the exchange, whose later steps
 * then ignore a loss.
 *
 * <pre>
 * the exchange                    keeps it held   may enter                  a send takes the lease along
 * has acquired it, or got it      yes             yes                        yes; a tick or key only once
 *   with a first send
 * got it with a later send        yes             in turns, but no permit    yes
 * is a sender                     yes             after its queued work      yes, but no tick or key
 * has it only for a block         yes             yes                        no
 * </pre>
 */
public final class Use implements ReentryTurns.Holder {

    private final Hold hold;
    private final ExchangeActivity activity;

    /** The entries of steps and blocks that are still open. A release step or the end of a block leaves one. */
    private final ReentryCount entries;

    private final BooleanSupplier isAtWork;
    private final CompletableFuture<?> finished = new CompletableFuture<>();
    private final CompletableFuture<?> left = new CompletableFuture<>();
    private final boolean hasAcquired;

    /** Null until somebody needs it, because most exchanges send nothing. */
    private final AtomicReference<@Nullable QueuedWork> queuedWork = new AtomicReference<>();

    /** The queued work of the senders before this use. It is cleared at the end, or a cycle would build a chain. */
    private volatile List<QueuedWork> ofSenders = List.of();

    /** The queues through which the lease has reached the exchange. */
    private Set<String> queues = Set.of();

    /** How many lock steps have ever entered. Receiving the lease through a queue counts as one. */
    private final AtomicInteger stepEntries = new AtomicInteger();

    private final AtomicInteger openBlocks = new AtomicInteger();
    private final AtomicInteger sends = new AtomicInteger();
    private final AtomicBoolean hasLeft = new AtomicBoolean();

    /** Set if a block came before all lock steps. Only then may the end of a block end the use. */
    private volatile boolean beganWithBlock;

    private volatile boolean isGivenUp;

    /** Set if the lease has come with a later send, because an earlier one has made another exchange the holder. */
    private volatile boolean isOfLaterSend;

    private Use(Hold hold, ExchangeActivity activity, int inherited, boolean hasAcquired) {
        this.hold = hold;
        this.activity = activity;
        this.entries = hold.entriesFrom(inherited);
        this.isAtWork = activity.watch();
        this.hasAcquired = hasAcquired;
    }

    /** Begins the use by the exchange that has acquired the lease. */
    public static Use ofAcquirer(Hold hold, ExchangeActivity activity, Exchange exchange) {
        Use use = new Use(hold, activity, 0, true);
        use.stepEntries.set(1);
        if (!hold.isManual()) {
            use.entries.enter(LockEntry.of(exchange));
        }
        use.join(true);
        return use;
    }

    /**
     * Begins the use by an exchange that enters another one's lease, as that of a lock with manual scope.
     *
     * @param senders those that wait for the exchange. What it queues counts as their work too
     */
    public static Use ofVisitor(Hold hold, ExchangeActivity activity, List<Use> senders) {
        Use use = new Use(hold, activity, 0, false);
        use.ofSenders = senders.stream().flatMap(Use::workOfNextSend).distinct().toList();
        use.join(false);
        return use;
    }

    /** Begins the use by the exchange that this one sends to a queue. Empty if the hold has ended. */
    public Optional<Use> sendTo(ExchangeActivity queued, String queue) {
        Use next = new Use(hold, queued, Math.max(0, entries.count() - openBlocks.get()), false);
        next.stepEntries.set(1);
        next.isOfLaterSend = sends.getAndIncrement() > 0 || isUnentered();
        next.queues = hasPassed(queue)
                ? queues
                : Stream.concat(queues.stream(), Stream.of(queue)).collect(Collectors.toUnmodifiableSet());
        next.ofSenders = workOfNextSend().toList();
        next.ofSenders.forEach(work -> work.add(queued.lineage.exchangeId()));
        if (next.join(!next.isOfLaterSend)) {
            return Optional.of(next);
        }
        next.finish();
        return Optional.empty();
    }

    private Stream<QueuedWork> workOfNextSend() {
        return Stream.concat(ofSenders.stream().filter(work -> !work.endOfSender.isDone()), Stream.of(queuedWork()));
    }

    public QueuedWork queuedWork() {
        return Objects.requireNonNull(
                queuedWork.updateAndGet(known -> known == null ? new QueuedWork(finished) : known));
    }

    /** Takes back a send that the queue has refused. */
    public void undoSend() {
        sends.decrementAndGet();
    }

    /** The holder comes first, because another part would enter a lock of its unit that has a user and no holder. */
    private boolean join(boolean isHolder) {
        if (isHolder) {
            hold.turns().addHolder(this);
        }
        if (!hold.join(this)) {
            return false;
        }
        hold.claim().watch(activity.parts);
        return true;
    }

    public Hold hold() {
        return hold;
    }

    public ReentryCount entries() {
        return entries;
    }

    public ExchangeActivity activity() {
        return activity;
    }

    @Override
    public ExchangeLineage lineage() {
        return activity.lineage;
    }

    /** Whether the exchange runs steps, or waits in a queue that a route reads. False if Camel has dropped it. */
    public boolean isAtWork() {
        return isAtWork.getAsBoolean() || activity.awaitsReader(hold.now());
    }

    /** Counts a further entry. It is that of a lock step, unless {@link #beginBlock} follows. */
    public void enter(Exchange exchange) {
        if (isSender() && !queuedWork().isOpen()) {
            sends.set(0); // Its next send is a first one again.
        }
        entries.enter(LockEntry.of(exchange));
        stepEntries.incrementAndGet();
    }

    /** Turns the latest entry into that of a policy's block, which no send takes along. */
    public void beginBlock() {
        if (stepEntries.decrementAndGet() == 0) {
            beganWithBlock = true;
        }
        openBlocks.incrementAndGet();
    }

    /** Leaves the entry of a block, and returns whether the exchange needs the lease no longer. */
    public boolean endBlock(Exchange exchange) {
        openBlocks.decrementAndGet();
        return entries.leaveBlock(exchange.getExchangeId()) && (hold.isManual() || (beganWithBlock && !hasSent()));
    }

    /** Whether only a policy has entered, so that the exchange leaves at the end of that block. */
    public boolean isOnlyForBlock() {
        return stepEntries.get() == 0;
    }

    /** Whether the next send takes the lease along. Only the first one does that with a tick or a key. */
    public boolean followsSend() {
        return isOpen() && stepEntries.get() > 0 && (hold.purpose().isOfLockStep() || !hasSent());
    }

    /** Whether the lease has reached the exchange through a queue. */
    public boolean isQueued() {
        return !queues.isEmpty();
    }

    public boolean hasSent() {
        return sends.get() > 0;
    }

    /** False within a block, whose steps go on as the holder. A manual lock belongs to nobody in particular. */
    @Override
    public boolean isSender() {
        return hasSent() && openBlocks.get() == 0 && !hold.isManual();
    }

    /** Whether the lease has come with a later send, and no step or block of the exchange has entered it. */
    public boolean isUnentered() {
        return isOfLaterSend && !isEnteredAgain() && openBlocks.get() == 0 && !hold.isManual();
    }

    /**
     * Whether the exchange only keeps the lease held. A permit has no turns, so if a later send could enter it too, one
     * permit would admit two.
     */
    public boolean onlyKeeps() {
        return isSender() || (isOfLaterSend && hold.purpose().kind() == LockPurpose.Kind.PERMIT);
    }

    /** Whether the exchange may enter, extend and hand over the lease. */
    public boolean isOwnedBy(Exchange exchange) {
        return hold.isManual() || (!onlyKeeps() && !hasLeft() && activity.isOwnedBy(exchange));
    }

    public boolean hasAcquired() {
        return hasAcquired;
    }

    public boolean isEnteredAgain() {
        return stepEntries.get() > 1;
    }

    public boolean hasPassed(String queue) {
        return queues.contains(queue);
    }

    public boolean isOpen() {
        return !hasLeft() && !hold.isEnded();
    }

    public boolean hasLeft() {
        return hasLeft.get();
    }

    /** Whether the exchange has chosen to go on without the lease, so that its loss or end does not concern it. */
    public boolean isGivenUp() {
        return isGivenUp;
    }

    @Override
    public CompletableFuture<?> finished() {
        return finished;
    }

    /** Lets the next holder enter, although the lease may still be held for this exchange. */
    public void finish() {
        if (!finished.complete(null)) {
            return;
        }
        List<QueuedWork> counted = ofSenders;
        ofSenders = List.of();
        if (isQueued()) {
            counted.forEach(work -> work.remove(lineage().exchangeId()));
            hold.turns().admitNext();
        }
    }

    /** Leaves the hold before the exchange has ended. */
    public void giveUp() {
        giveUp(null);
    }

    public void giveUp(@Nullable WatchedTransaction keeper) {
        isGivenUp = true;
        end(keeper);
    }

    /**
     * Leaves the hold. A transaction takes the place of the exchange: the given one, or else the one in which the
     * exchange has acquired the lock, if that is still open.
     */
    public void end(@Nullable WatchedTransaction keeper) {
        if (hasLeft.getAndSet(true)) {
            return;
        }
        try {
            WatchedTransaction next = keeper == null && hasAcquired ? hold.neededBy() : keeper;
            if (next != null && hold.endsWithUsers() && hold.purpose().isOfLockStep() && !hold.isBorrowed()) {
                TransactionHolds.keep(hold, next);
            }
            hold.claim().forgetUnlessLost(activity.parts);
            hold.leave(this);
        } finally {
            left.complete(null);
        }
        finish();
    }

    /** Completes when it has left the hold, and has begun the release if it was the last user. */
    public CompletableFuture<?> left() {
        return left;
    }
}
