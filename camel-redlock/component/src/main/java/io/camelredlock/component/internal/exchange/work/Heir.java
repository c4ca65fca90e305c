// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.internal.exchange.copies.CopyUnitOfWork;
import io.camelredlock.component.internal.exchange.copies.ExchangeLineage;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.LockClaim;
import io.camelredlock.component.internal.exchange.hold.ReentryTurn;
import io.camelredlock.component.internal.exchange.hold.ReentryTurns;
import io.camelredlock.component.internal.exchange.hold.TransactionHolds;
import io.camelredlock.component.internal.support.camel.ErrorHandlerDetection;
import io.camelredlock.core.Lease;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.jspecify.annotations.Nullable;

/**
 * A step or a call that asks for a lock whose {@link LockClaim} cannot end before the one who asks has. It must pass
 * that claim, or it would wait for itself. It gets a new lease, and the claim goes on keeping all others out.
 *
 * <p>An heir must not overlap the old work either, so it waits until it is <i>due</i>. A step also waits for the parts
 * that still run under the lost lock. Any thread may ask whether an heir is due.
 *
 * <pre>
 * the heir                                          is due when                         found by
 * the exchange that owns the lost lock, as in a     it could enter a valid lock         addIfTied
 *   redelivery, or the next attempt of a fail-over
 * a copy or a new exchange for which that waits     the same                            addIfTied
 * a part whose sibling has left the lock to their   all users have finished             addIfTied
 *   shared unit of work
 * a later request in the transaction that keeps     its queues and borrowers have       find
 *   the lock                                          finished
 * a request that {@link HaltedWork} counts as the work's    that work stands still              addIfHalted
 * </pre>
 */
public final class Heir {

    private final ReentryTurn asking;
    private final List<Lease> leases = new ArrayList<>();
    private final List<BooleanSupplier> conditions = new ArrayList<>();

    private Heir(ReentryTurn asking) {
        this.asking = asking;
    }

    /**
     * Returns the step as an heir, if it is one.
     *
     * @param others further lost locks, which the exchange may own without seeing them, as those of its earlier parts
     */
    public static Optional<Heir> ofStep(
            Exchange exchange, List<String> names, Predicate<Hold> onEngine, Collection<Hold> others) {
        return find(exchange, false, true, names, onEngine, others);
    }

    /** Returns Java code as an heir, if it is one. {@code caller} is the exchange whose step runs that code. */
    static Optional<Heir> ofCall(
            @Nullable Exchange caller, boolean mayBlock, List<String> names, Predicate<Hold> onEngine) {
        return find(caller, true, mayBlock, names, onEngine, List.of());
    }

    /** Whether the exchange runs in a unit of work that the parts of a split share. */
    public static boolean hasSiblings(Exchange exchange) {
        return ExchangeWork.lineageOf(exchange).origins().stream()
                .anyMatch(step -> step.makesParts()
                        && CopyUnitOfWork.isSameUnit(step.unit().get(), exchange.getUnitOfWork()));
    }

    /** Whether a finished sibling has left the lock to a part that waits for it. Any thread may ask. */
    public static boolean isLeftTo(Exchange waiting, Hold lock) {
        return lock.claim().isActive()
                && lock.turns().hasNobody()
                && !lock.claim().waitsForParts()
                && lock.isOwnedBy(waiting);
    }

    private static Optional<Heir> find(
            @Nullable Exchange exchange,
            boolean isCall,
            boolean mayBlock,
            List<String> names,
            Predicate<Hold> onEngine,
            Collection<Hold> others) {
        TransactionHolds kept = exchange == null ? TransactionHolds.ofThread() : HeldLocks.ofTransaction(exchange);
        List<Hold> seen = exchange == null ? List.of() : seenBy(exchange, names);
        Map<Hold, HaltedWork> halted = HaltedWork.all();
        if (kept == null && seen.isEmpty() && others.isEmpty() && halted.isEmpty()) {
            return Optional.empty();
        }
        Predicate<Hold> isInTheWay =
                lock -> lock.claim().isActive() && !Collections.disjoint(lock.names(), names) && onEngine.test(lock);
        ExchangeLineage lineage = exchange == null ? ExchangeLineage.ofThread() : ExchangeWork.lineageOf(exchange);
        Heir heir = new Heir(new ReentryTurn(lineage, isCall));
        if (exchange != null) {
            Set<Hold> all = new LinkedHashSet<>(seen);
            all.addAll(others);
            all.stream().filter(isInTheWay).forEach(lock -> heir.addIfTied(lock, exchange, seen.contains(lock)));
        }
        if (kept != null) {
            kept.forEachKept(names, (lock, isUnused) -> {
                if (isInTheWay.test(lock) && !heir.leases.contains(lock.lease())) {
                    heir.add(lock, () -> isUnused.getAsBoolean() && lock.turns().wouldAdmit(heir.asking));
                }
            });
        }
        halted.forEach((lock, work) -> {
            if (isInTheWay.test(lock)) {
                heir.addIfHalted(lock, work, mayBlock);
            }
        });
        return heir.leases.isEmpty() ? Optional.empty() : Optional.of(heir);
    }

    private void addIfHalted(Hold lock, HaltedWork work, boolean mayBlock) {
        if (leases.contains(lock.lease())) {
            work.noteOwnRequest();
        } else {
            work.turnOfCaller(lock, mayBlock).ifPresent(isTurn -> {
                leases.add(lock.lease());
                conditions.add(() -> !lock.claim().isActive() || isTurn.getAsBoolean());
            });
        }
    }

    /** Returns the locks of the exchange, and the lost ones of the exchange whose code has sent it. */
    private static List<Hold> seenBy(Exchange exchange, List<String> names) {
        List<Hold> own = SeenHolds.named(exchange, names);
        List<Hold> ofCaller = SeenHolds.lostByCaller(exchange);
        return ofCaller.isEmpty()
                ? own
                : Stream.concat(own.stream(), ofCaller.stream()).toList();
    }

    /** {@code isSeen} is false for a lock that the exchange does not carry, because another attempt or part took it. */
    private void addIfTied(Hold lock, Exchange exchange, boolean isSeen) {
        ReentryTurns turns = lock.turns();
        if (!asking.isCall) {
            lock.claim().excuse(asking.entrant); // While this part waits, it does no work for which another must wait.
        }
        if (lock.isEnded()) {
            return;
        }
        boolean isInOwnersUnit = lock.isOwnedBy(exchange);
        // A fail-over repeats with a copy from before the lock, which has the id of the failed attempt.
        boolean isOwner = isInOwnersUnit && (isSeen || turns.isOwner(exchange.getExchangeId()));
        // No step makes the copy of an onCompletion, so only its correlation id ties it to the owner.
        boolean isOwnersCompletion = !isInOwnersUnit
                && ErrorHandlerDetection.isInCompletion(exchange)
                && turns.isOwner(exchange.getProperty(ExchangePropertyKey.CORRELATION_ID));
        if (isOwner || isOwnersCompletion) { // the first row of the table
            add(lock, () -> turns.wouldAdmit(asking));
        } else if (isInOwnersUnit) { // a sibling, in the third row
            add(lock, turns::hasNobody);
        } else if (turns.isOwnerWaitingFor(asking)) { // the second row
            add(lock, () -> turns.isOwnerWaitingFor(asking) && turns.wouldAdmit(asking));
        }
    }

    private void add(Hold lock, BooleanSupplier isTurn) {
        LockClaim claim = lock.claim();
        leases.add(lock.lease());
        conditions.add(() -> !claim.isActive() || (isTurn.getAsBoolean() && (asking.isCall || !claim.waitsForParts())));
    }

    /**
     * Returns the lost lease, whose claim the heir passes. A request can pass only one claim, so one that meets two
     * lost leases times out on the second.
     */
    public Lease lease() {
        return leases.getFirst();
    }

    /** Whether the heir may ask Redis, because no other work under the lost lock would run beside it. */
    public boolean isDue() {
        return conditions.stream().allMatch(BooleanSupplier::getAsBoolean);
    }
}
