// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.HoldingExchange;
import io.camelredlock.component.internal.exchange.hold.LockPurpose;
import io.camelredlock.component.internal.exchange.hold.Use;
import io.camelredlock.component.internal.exchange.hold.UseSet;
import io.camelredlock.component.internal.support.camel.ExchangeCopyKinds;
import io.camelredlock.component.internal.support.camel.ForcedStop;
import io.camelredlock.core.Lease;
import io.camelredlock.core.integration.TickPatience;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;

/**
 * Finds the leases that an exchange <i>sees</i>: its own, and those of the originals that it was copied from. It
 * <i>owns</i> those of them that belong to its unit of work, unless it has sent them to a queue. It also owns each lock
 * with manual scope that it sees.
 *
 * <pre>
 * the caller wants to                          asks
 * enter, extend or release a lock              ownedBy, and then useOf for the count of entries
 * release a lock that it has sent to a queue   sent
 * lend the original's lock to a part's bean    ofParent
 * refuse a step that would wait for itself     ofWaitingParent
 * know of any open lock with a name            named
 * </pre>
 */
public final class SeenHolds {

    private SeenHolds() {}

    public static boolean exist(Exchange exchange) {
        return !ExchangeWork.holdersOf(exchange).isEmpty();
    }

    /** Whether the exchange sees a lease that has not ended. */
    public static boolean anyIsOpen(Exchange exchange) {
        return !seen(exchange, UseSet::newestOpen).isEmpty();
    }

    /** Returns the patience of the tick that the exchange runs, unless it has a lease that another may wait for. */
    public static Optional<TickPatience> tickPatience(Exchange exchange) {
        List<Hold> open = holds(seen(exchange, UseSet::newestOpen)); // not all, because a split may have thousands
        return open.isEmpty() || open.stream().anyMatch(hold -> hold.purpose().kind() != LockPurpose.Kind.TICK)
                ? Optional.empty()
                : Optional.ofNullable(open.getLast().purpose().patience());
    }

    /** Returns the locks with one of the names that the exchange may enter, extend and release. */
    public static List<Hold> ownedBy(Exchange exchange, List<String> names) {
        return holds(owned(exchange, uses -> uses.touching(names)));
    }

    /** Returns the locks with one of the names, including those of the originals. */
    public static List<Hold> named(Exchange exchange, List<String> names) {
        return holds(seen(exchange, uses -> uses.touching(names)));
    }

    /** Returns a hold on the lease, even if it has ended. */
    public static Optional<Hold> withLease(Exchange exchange, Lease lease) {
        return seen(exchange, uses -> uses.withLease(lease)).stream()
                .map(Use::hold)
                .findFirst();
    }

    /** Returns the use through which the exchange's unit of work has entered the hold, even if that has ended since. */
    public static Optional<Use> useOf(Exchange exchange, Hold hold) {
        return seen(exchange, uses -> uses.withLease(hold.lease())).stream()
                .filter(use -> use.hold().equals(hold) && use.activity().isOwnedBy(exchange) && !use.hasLeft())
                .findFirst();
    }

    /**
     * Finds the lock with exactly these names that the exchange has sent to a queue. It may have ended, so that a
     * release step after the send does not fail by chance.
     */
    public static Optional<Use> sent(Exchange exchange, List<String> names, Predicate<Hold> onEngine) {
        return Stream.ofNullable(ExchangeWork.find(exchange))
                .flatMap(work -> work.possibleSenders(exchange))
                .flatMap(holder -> holder.uses.named(names).stream())
                .filter(use -> use.onlyKeeps() && use.activity().isOwnedBy(exchange) && onEngine.test(use.hold()))
                .filter(use -> use.hold().purpose().isOfLockStep())
                .filter(use -> Set.copyOf(use.hold().names()).equals(Set.copyOf(names)))
                .reduce((found, next) -> found.isOpen() ? found : next);
    }

    /** Returns lost leases. Empty only if none can fail the exchange. */
    public static List<Hold> lost(Exchange exchange) {
        return holds(seen(exchange, UseSet::lost));
    }

    /** Returns uses whose lease is in doubt. Empty only if none can make the exchange pause. */
    static List<Use> inDoubt(Exchange exchange) {
        return seen(exchange, UseSet::inDoubt);
    }

    /** Returns the lost leases of the exchange whose code has called this new one. */
    static List<Hold> lostByCaller(Exchange called) {
        ExchangeWork work = ExchangeWork.find(called);
        return work == null || work.ofCaller().isEmpty()
                ? List.of()
                : holds(work.ofCaller().stream()
                        .flatMap(holder -> holder.uses.lost().stream())
                        .toList());
    }

    /** Returns the locks with one of the names that an exchange holds while it waits for this copy. */
    public static List<Hold> ofWaitingParent(Exchange copy, List<String> names) {
        List<Hold> locks = ofParent(copy, names);
        return locks.isEmpty()
                        || ExchangeWork.lineageOf(copy)
                                .isAwaitedBy(copy.getProperty(ExchangePropertyKey.CORRELATION_ID))
                ? locks
                : List.of();
    }

    /**
     * Returns the locks with one of the names that the original holds, if this is a kind of copy that Camel waits for.
     * The wait may have ended.
     */
    static List<Hold> ofParent(Exchange copy, List<String> names) {
        if (!ExchangeCopyKinds.isAwaited(copy) || copy.getProperty(ExchangePropertyKey.AGGREGATED_SIZE) != null) {
            return List.of();
        }
        Object original = copy.getProperty(ExchangePropertyKey.CORRELATION_ID);
        return seen(copy, uses -> uses.touching(names)).stream()
                .filter(use -> use.lineage().exchangeId().equals(original) && !use.onlyKeeps() && !use.hasLeft())
                .map(Use::hold)
                .toList();
    }

    /** Whether the exchange is a copy without locks, whose original has released one. */
    public static boolean outlivesOriginal(Exchange copy) {
        List<Use> recent = seen(copy, UseSet::recent);
        for (int i = 0; i < recent.size(); i++) { // This runs before every step, and mostly finds nothing.
            if (recent.get(i).hold().isEnded() && !recent.get(i).isGivenUp()) {
                return recent.stream()
                        .noneMatch(
                                use -> use.hold().isManual() || use.activity().isOwnedBy(copy));
            }
        }
        return false;
    }

    /** Lets the leases of the exchange expire if a {@link ForcedStop} has ended it. */
    public static void abandonIfStillWorking(Exchange exchange) {
        if (ForcedStop.hasEnded(exchange)) {
            holds(owned(exchange, UseSet::all)).stream()
                    .filter(hold -> !hold.isManual())
                    .forEach(Hold::abandonForGood);
        }
    }

    /**
     * Shows the previous lease in the property after the exchange has left a lock. It forgets that lock only if it has
     * ended, because copies would take an unknown lease for a passed one. A sender remembers it for its release step.
     */
    public static void forget(Hold hold, Exchange exchange) {
        for (HoldingExchange holder : ExchangeWork.holdersOf(exchange)) {
            holder.uses.withLease(hold.lease()).stream()
                    .filter(use -> use.hold().equals(hold) && hold.isEnded() && !use.isSender())
                    .forEach(holder.uses::remove);
        }
        showLast(owned(exchange, UseSet::newestOpen), exchange);
    }

    /** Forgets ended leases, so that an exchange which takes over these results does not inherit them. */
    public static void forgetEnded(Exchange exchange) {
        if (!exist(exchange)) {
            return;
        }
        boolean isOver = exchange.getProperty(RedlockConstants.LEASE) instanceof Lease shown
                && seen(exchange, uses -> uses.withLease(shown)).stream()
                        .anyMatch(use -> use.hold().isEnded());
        ExchangeWork.of(exchange).forgetEndedHolders(exchange);
        if (isOver) {
            showLast(seen(exchange, UseSet::newestOpen), exchange);
        }
    }

    static void showLast(List<Use> uses, Exchange exchange) {
        Hold last = uses.isEmpty() ? null : uses.getLast().hold();
        exchange.setProperty(RedlockConstants.LEASE, last == null ? null : last.leaseOn(last.names()));
    }

    static List<Use> seen(Exchange exchange, Function<UseSet, List<Use>> query) {
        List<HoldingExchange> holders = ExchangeWork.holdersOf(exchange);
        if (holders.size() <= 1) { // the usual case, before every step
            return holders.isEmpty() ? List.of() : query.apply(holders.getFirst().uses);
        }
        List<Use> selected = new ArrayList<>();
        holders.forEach(holder -> selected.addAll(query.apply(holder.uses)));
        return selected;
    }

    private static List<Use> owned(Exchange exchange, Function<UseSet, List<Use>> query) {
        List<Use> seen = seen(exchange, query);
        return seen.isEmpty()
                ? seen
                : seen.stream().filter(use -> use.isOwnedBy(exchange)).toList();
    }

    private static List<Hold> holds(List<Use> uses) {
        return uses.isEmpty()
                ? List.of()
                : uses.stream().map(Use::hold).distinct().toList();
    }
}
