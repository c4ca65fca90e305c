// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.internal.exchange.copies.StepInProgress;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.QueuedWork;
import io.camelredlock.component.internal.exchange.hold.Use;
import io.camelredlock.component.internal.exchange.hold.UseSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.camel.Exchange;

/**
 * Keeps an exchange from waiting for itself if it asks for a lock that it has sent to a queue. <b>It keeps the lock,
 * lets its queued exchanges go first, and enters when they have finished.</b> If it left the lock, another member could
 * change what it has read. If it entered at once, it would work beside its queue. The same goes for the parts and new
 * exchanges for which a sender waits, and for those of an exchange that has got the lock with a later send.
 *
 * <p>A sender leaves its lease only in these cases:
 *
 * <pre>
 * the case                                   because
 * the next round of a loop or split asks     others would wait for all rounds
 * a permit, or a lost lease                  it has no turns
 * a step with manual scope asks              that lease must outlive the exchange
 * it polls a queue without a time-out        the reply may need the lock, and nothing would end that wait
 * </pre>
 */
public final class SentLocks {

    private SentLocks() {}

    /**
     * Finds a sent lock with all names, in which the exchange may ask for a turn.
     *
     * @param waits false for a request whose timeout is zero, which does not wait for the queue
     */
    public static Optional<Hold> toEnter(
            Exchange exchange, List<String> names, Predicate<Hold> onEngine, boolean waits) {
        return named(exchange, names).stream()
                .filter(use ->
                        hasTurns(use.hold()) && (waits || !use.queuedWork().isOpen()))
                .map(Use::hold)
                .filter(lock -> lock.covers(names) && onEngine.test(lock))
                .findFirst();
    }

    /** Returns the sent locks with one of the names. */
    public static List<Hold> touching(Exchange exchange, List<String> names) {
        return named(exchange, names).stream().map(Use::hold).toList();
    }

    /** Returns the senders of the lock that wait for the exchange, which may be one of them. */
    static List<Use> sendersOf(Hold lock, Exchange exchange) {
        return sent(exchange, uses -> uses.withLease(lock.lease()));
    }

    /** Returns the work after which the exchange may enter the lock. */
    static List<QueuedWork> queuedWork(Hold lock, Exchange exchange) {
        return sendersOf(lock, exchange).stream().map(Use::queuedWork).toList();
    }

    /**
     * Leaves the sent leases in whose place a step needs a new one.
     *
     * @param waits false for a request whose timeout is zero. That leaves only a lock which nobody else uses, because
     *     any other would not become free
     */
    public static void leaveForStep(
            Exchange exchange, List<String> names, Predicate<Hold> onEngine, boolean waits, Predicate<Use> byOptions) {
        leave(
                exchange,
                names,
                onEngine,
                waits,
                use -> !hasTurns(use.hold()) || byOptions.test(use) || isOfEarlierRound(use, exchange));
    }

    /** The same for Java code, which has no rounds that we could see. */
    static void leaveForCall(Exchange exchange, List<String> names, Predicate<Hold> onEngine, boolean waits) {
        leave(exchange, names, onEngine, waits, use -> !hasTurns(use.hold()));
    }

    private static void leave(
            Exchange exchange, List<String> names, Predicate<Hold> onEngine, boolean waits, Predicate<Use> chosen) {
        for (Use use : named(exchange, names)) {
            if (onEngine.test(use.hold())
                    && chosen.test(use)
                    && (waits || use.hold().isUsedOnlyBy(use))) {
                leave(use, exchange);
            }
        }
    }

    private static void leave(Use use, Exchange exchange) {
        use.giveUp();
        use.hold().turns().leave(ExchangeWork.lineageOf(exchange), true);
    }

    /** The lock of a whole is no earlier round of its parts, even if the same step has taken it. */
    private static boolean isOfEarlierRound(Use use, Exchange exchange) {
        Hold.Site site = use.hold().site();
        return use.hasAcquired()
                && site.isRoundBefore(Sites.of(exchange))
                && ExchangeWork.lineageOf(exchange).origins().stream()
                        .noneMatch(step -> step.exchangeId().equals(site.exchangeId()));
    }

    /** Lets the queued exchanges enter while the step polls a queue, whose reply may need them. */
    static void beforePoll(Exchange exchange, StepInProgress poll, boolean hasTimeout) {
        for (Use use : sent(exchange, UseSet::all)) {
            if (!use.isSender()) {
                continue;
            }
            if (hasTimeout && hasTurns(use.hold())) {
                Runnable end = use.hold().turns().yieldTo(use.queuedWork(), ExchangeWork.lineageOf(exchange));
                poll.afterEnd(_ -> end.run());
            } else {
                leave(use, exchange);
            }
        }
    }

    private static boolean hasTurns(Hold lock) {
        return lock.isPlainLock() && !lock.isLost();
    }

    private static List<Use> named(Exchange exchange, List<String> names) {
        return sent(exchange, uses -> uses.touching(names));
    }

    /**
     * Returns the sent locks that stay held while the exchange waits: its own, and those of the originals and callers
     * that wait for it. It may block for a moment.
     */
    static List<Use> sent(Exchange exchange, Function<UseSet, List<Use>> query) {
        ExchangeWork work = ExchangeWork.find(exchange);
        if (work == null || !work.isNearLeases()) {
            return List.of();
        }
        return work.possibleSenders(exchange)
                .flatMap(holder -> query.apply(holder.uses).stream())
                .filter(use -> (use.isSender() || use.isUnentered())
                        && use.isOpen()
                        && use.hold().keepsOthersOut())
                .filter(use ->
                        work.lineage(exchange).settledSince(use.lineage()).keepsPaceWith(use.lineage()))
                .toList();
    }
}
