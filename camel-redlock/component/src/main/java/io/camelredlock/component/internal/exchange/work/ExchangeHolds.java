// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.internal.exchange.copies.SharedSends;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.HoldingExchange;
import io.camelredlock.component.internal.exchange.hold.ReentryTurn;
import io.camelredlock.component.internal.exchange.hold.UnprotectedWorkWarnings;
import io.camelredlock.component.internal.exchange.hold.Use;
import io.camelredlock.component.internal.exchange.transaction.OrderedCompletion;
import io.camelredlock.component.internal.support.camel.ExchangeCopyKinds;
import java.util.Optional;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/** Makes an exchange a user of a lease: when a step acquires or re-enters it, and when a send takes it to a queue. */
public final class ExchangeHolds {

    private ExchangeHolds() {}

    /** Gives a new lease to the exchange. */
    public static void add(Hold hold, Exchange exchange) {
        HoldingExchange holder = holderFor(exchange);
        hold.acquiredAt(Sites.of(exchange));
        if (ExchangeCopyKinds.isPart(exchange)) {
            hold.claim().ignorePartsOf(ExchangeWork.lineageOf(exchange).origins());
        }
        ExchangeWork.of(exchange).watchLateCopyWith(hold.engine());
        holder.uses.add(Use.ofAcquirer(hold, holder.activity, exchange));
        exchange.setProperty(RedlockConstants.LEASE, hold.leaseOn(hold.names()));
    }

    /**
     * Re-enters a lease. An exchange that is no user yet becomes one, as with a lock of manual scope or a lease that
     * Java code has put into its property.
     */
    public static void enter(Hold hold, Exchange exchange) {
        Optional<Use> known = SeenHolds.useOf(exchange, hold);
        HoldingExchange holder = known.flatMap(use -> ExchangeWork.holdersOf(exchange).stream()
                        .filter(candidate -> candidate.activity.equals(use.activity()))
                        .findAny())
                .orElseGet(() -> holderFor(exchange));
        Use use = known.orElseGet(() -> Use.ofVisitor(hold, holder.activity, SentLocks.sendersOf(hold, exchange)));
        use.enter(exchange);
        holder.uses.add(use);
        // A redelivery comes back to the step of a tick, and may succeed after the first attempt has rolled back.
        hold.work().ifPresent(work -> work.beginAgain(exchange));
        exchange.setProperty(RedlockConstants.LEASE, hold.leaseOn(hold.names()));
    }

    /** Asks for the turn of a step. The caller must pass it to {@link #beginTurn} or to {@link ReentryTurns#cancel}. */
    public static ReentryTurn askForTurn(Hold hold, Exchange exchange) {
        ExchangeWork.beforeLease(exchange);
        return hold.turns().ask(ExchangeWork.lineageOf(exchange), false, SentLocks.queuedWork(hold, exchange));
    }

    /** Lets an admitted step work under the lock, at most until its exchange ends. Call this on its thread. */
    @SuppressWarnings("FutureReturnValueIgnored") // The warning cannot fail.
    public static void beginTurn(Hold hold, ReentryTurn turn, Exchange exchange) {
        if (hold.turns().isOpen(turn)) {
            exchange.getExchangeExtension().addOnCompletion(new TurnEnd(hold, turn));
            turn.deserted().thenRun(() -> {
                if (ExchangeWork.stepOf(exchange) != null) { // The turn of a sequential part outlasts that part.
                    UnprotectedWorkWarnings.holderStopsWaiting(exchange, hold.lease());
                }
            });
        }
    }

    /**
     * Lets the sequential parts of a shared unit of work re-enter each other's locks. Call it before the parts, and run
     * the result after them.
     */
    public static Runnable shareWithParts(Exchange whole, boolean sequential) {
        HoldingExchange own = sequential ? holderFor(whole) : findHolder(whole);
        if (own == null) {
            return () -> {};
        }
        boolean ofOuterParts = own.takesParts;
        own.takesParts = sequential;
        return () -> own.takesParts = ofOuterParts;
    }

    private static @Nullable HoldingExchange findHolder(Exchange exchange) {
        for (HoldingExchange holder : ExchangeWork.holdersOf(exchange)) {
            if (holder.stores(exchange)) {
                return holder;
            }
        }
        return null;
    }

    /**
     * Returns where the exchange stores its leases. The first call adds the completions that report its sends and its
     * end.
     */
    private static HoldingExchange holderFor(Exchange exchange) {
        HoldingExchange known = findHolder(exchange);
        if (known != null) {
            return known;
        }
        ExchangeWork.beforeLease(exchange);
        ExchangeWork work = ExchangeWork.of(exchange);
        HoldingExchange holder = new HoldingExchange(work.lineage(exchange), ExchangeHolds::send);
        holder.activity.endWith(new ExchangeEnd(holder), exchange);
        holder.follower.addTo(exchange);
        work.addHolder(holder, exchange);
        return holder;
    }

    private static void send(HoldingExchange sender, Exchange queued) {
        // The followers of earlier parts stay in a shared unit of work, and so hear the sends of later ones too.
        if (!SharedSends.ARE_HIDDEN || ExchangeWork.holdersOf(queued).contains(sender)) {
            new QueueSend(sender, queued).run(() -> holderFor(queued));
        }
    }

    /** Ends the turn of a step with its exchange. It runs before the completion that wakes a waiting sender. */
    private static final class TurnEnd extends OrderedCompletion {
        private final Hold hold;
        private final ReentryTurn turn;

        TurnEnd(Hold hold, ReentryTurn turn) {
            super(FIRST);
            this.hold = hold;
            this.turn = turn;
        }

        @Override
        public void afterCopy(Exchange copy) {
            onDone(copy);
        }

        /**
         * Also removes the entries that the exchange has left behind. An entry normally ends with its route, which
         * Camel notes on a stack in the unit of work. Parallel parts push their routes on one shared stack, so a part
         * that enters a manual lock in route A may find route B on top. The end of A then misses that entry, and
         * nothing would release the lock.
         */
        @Override
        public void onDone(Exchange exchange) {
            boolean wasLast = turn.runsBesideOthers()
                    && SeenHolds.useOf(exchange, hold)
                            .filter(use -> use.entries().endAll(turn.entrant.exchangeId()))
                            .isPresent();
            if (wasLast && hold.isManual()) {
                hold.release();
            }
            hold.turns().end(turn);
        }

        @Override
        public boolean allowHandover() {
            return false;
        }
    }
}
