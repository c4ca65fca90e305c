// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.internal.exchange.hold.CallLoans;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.LockClaim;
import io.camelredlock.component.internal.exchange.hold.TransactionHolds;
import io.camelredlock.component.internal.exchange.hold.UseSet;
import io.camelredlock.component.internal.exchange.transaction.CurrentTransaction;
import io.camelredlock.component.internal.exchange.transaction.WatchedTransaction;
import io.camelredlock.component.internal.support.camel.ExchangeCopyKinds;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Resource;
import io.camelredlock.core.integration.LockCheck;
import io.camelredlock.core.integration.ThreadLocks;
import io.camelredlock.core.integration.TickPatience;
import io.camelredlock.core.spi.Ticker;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePattern;
import org.apache.camel.support.DefaultExchange;
import org.jspecify.annotations.Nullable;

/**
 * Lends the locks of routes to the Java code that their steps call, and to later calls of their transaction. Otherwise
 * a bean that asks for the lock of its own route would wait for itself. Thread-safe.
 *
 * <p>The engine knows no exchanges, so it asks this class on the thread of each call such as {@code use} or {@code
 * lock}. It first asks for a loan with {@link #lend}. If it gets none, it acquires a lease on Redis, and {@link
 * #lostLease} tells it whose claim that request may pass. A call that cannot borrow, such as {@code acquire}, announces
 * itself with {@link #makeWayFor}. The other methods serve the engine's transactions, timeouts and messages.
 */
public record RouteLockLender(CamelEngine engine, CamelContext context) implements ThreadLocks.Host {

    private static final ThreadLocal<@Nullable Exchange> CALLER = new ThreadLocal<>();

    /** Lets the engine borrow the locks of routes, and returns it for the application's Java code. */
    public static Redlock attachTo(CamelEngine engine, CamelContext context) {
        engine.redlock().threadLocks().attach(new RouteLockLender(engine, context));
        return engine.forJavaCode();
    }

    /**
     * Shows the exchange to the Java code that its next step calls on this thread. Pass the result to {@link #leave}
     * when the step returns the thread, even if it has not ended.
     */
    public static @Nullable Exchange enter(Exchange exchange) {
        Exchange outer = CALLER.get();
        CALLER.set(exchange);
        return outer;
    }

    public static void leave(@Nullable Exchange outer) {
        CALLER.set(outer);
    }

    /** Lets a new exchange find the sent and lost locks of the exchange whose step has called it on this thread. */
    public static void noteCaller(Exchange called) {
        Exchange caller = CALLER.get();
        ExchangeWork ofCaller = caller == null || caller.equals(called) ? null : ExchangeWork.find(caller);
        if (caller == null || ofCaller == null || !ofCaller.isNearLeases()) {
            return;
        }
        ExchangeWork known = ExchangeWork.find(called);
        if ((known == null || !known.isNearLeases()) && (hasSentLocks(caller) || hasLostLocks(caller))) {
            ExchangeWork.of(called).calledBy(ofCaller);
        }
    }

    private static boolean hasSentLocks(Exchange caller) {
        return !SentLocks.sent(caller, UseSet::newestOpen).isEmpty();
    }

    private static boolean hasLostLocks(Exchange caller) {
        return !SeenHolds.lost(caller).isEmpty()
                || !SeenHolds.lostByCaller(caller).isEmpty();
    }

    /** Guesses whether the thread has a transaction that may still write. Only warnings depend on it. */
    @Override
    public boolean isInTransaction() {
        return CurrentTransaction.mayWrite(context);
    }

    /** Whether the thread has a transaction that is not read-only, and so can take part in a commit. */
    @Override
    public boolean canJoinTransaction() {
        return CurrentTransaction.isWritable(context);
    }

    /** Lets the engine check a lock before the commit, and keep it until the end. False without a transaction. */
    @Override
    public boolean joinTransaction(LockCheck beforeCommit, Consumer<Boolean> atEnd) {
        WatchedTransaction open = CurrentTransaction.current(new DefaultExchange(context));
        if (open != null) {
            open.enlist(beforeCommit, atEnd);
        }
        return open != null;
    }

    /** Names the locks that stay held while the call waits, for its timeout and its error. */
    @Override
    public List<String> heldLocks() {
        Exchange caller = CALLER.get();
        return caller != null
                ? HeldLocks.namesAround(caller)
                : kept().map(TransactionHolds::someNames).orElse(List.of());
    }

    /** Whether one of those locks is held only for a commit or a queue, so that the caller may not know of it. */
    @Override
    public boolean hasKeptLocks() {
        Exchange caller = CALLER.get();
        return kept().isPresent() || (caller != null && hasSentLocks(caller));
    }

    /** Finds a wanted lock that any transaction of this member keeps. A wait for that one needs a timeout. */
    @Override
    public Optional<Lease> keptByAnyThread(LeaseRequest request) {
        return request.resources().stream()
                .filter(resource -> resource.space() == Resource.Space.LOCK)
                .flatMap(resource -> TransactionHolds.ofAnyThread(resource.name(), this::isOnEngine).stream())
                .findAny();
    }

    /**
     * Lends the lock of the calling route, or else that of the calling transaction. Without either, it prepares the
     * call for Redis: a sender leaves a permit or a lost lock, and an {@link Heir} waits until it is due.
     */
    @Override
    public Optional<ThreadLocks.Loan> lend(LeaseRequest request) {
        List<String> names = namesOf(request);
        Exchange caller = CALLER.get();
        Hold ofRoute = caller == null
                ? null
                : lockOfRoute(caller, names, !request.timeout().isZero());
        if (caller != null && ofRoute != null) {
            Optional<ThreadLocks.Loan> loan = CallLoans.inStep(
                    ofRoute,
                    caller,
                    ExchangeWork.lineageOf(caller),
                    SentLocks.queuedWork(ofRoute, caller),
                    request.timeout());
            boolean isLostMeanwhile = loan.isEmpty() && ofRoute.claim().isActive();
            if (!isLostMeanwhile) {
                return loan; // It is empty if the turn has not come in time, or the route has released the lock.
            }
        }
        if (caller != null) {
            SentLocks.leaveForCall(
                    caller, names, this::keepsOthersOut, !request.timeout().isZero());
        }
        awaitTurnAsHeir(request);
        return kept().flatMap(locks -> locks.lendToCall(names, this::isOnEngine, request.timeout()));
    }

    /** Finds a lock with all names that the caller holds, or the exchange whose part or copy it is. */
    private @Nullable Hold lockOfRoute(Exchange caller, List<String> names, boolean waits) {
        return Stream.concat(SeenHolds.ownedBy(caller, names).stream(), SeenHolds.ofParent(caller, names).stream())
                .filter(lock -> lock.isPlainLock() && lock.covers(names) && isOnEngine(lock))
                .findFirst()
                .or(() -> SentLocks.toEnter(caller, names, this::isOnEngine, waits))
                .orElse(null);
    }

    /**
     * Returns the route whose queue gives up the calling message after a failure, if any. An InOut exchange does not
     * count: its sender hears of the failure, so nothing is lost in silence.
     */
    @Override
    public Optional<String> queueRoute() {
        return Optional.ofNullable(CALLER.get())
                .filter(caller -> caller.getPattern() == ExchangePattern.InOnly)
                .filter(caller ->
                        caller.getFromEndpoint() != null && ConsumerTable.givesUpMessages(caller.getFromEndpoint()))
                .map(Exchange::getFromRouteId);
    }

    @Override
    public Optional<TickPatience> tickPatience() {
        return Optional.ofNullable(CALLER.get()).flatMap(SeenHolds::tickPatience);
    }

    /** Whether the call would wait for a lock of its own route or transaction. */
    @Override
    public boolean holds(LeaseRequest request) {
        if (request.resources().getFirst().space() != Resource.Space.LOCK) {
            return false;
        }
        Exchange caller = CALLER.get();
        return (caller != null && locksAround(caller, namesOf(request)).stream().anyMatch(this::isOnEngine))
                || kept().filter(locks -> locks.has(namesOf(request), this::isOnEngine))
                        .isPresent();
    }

    @Override
    public void makeWayFor(LeaseRequest request) {
        Exchange caller = CALLER.get();
        if (caller != null && request.resources().getFirst().space() == Resource.Space.LOCK) {
            SentLocks.leaveForCall(
                    caller,
                    namesOf(request),
                    this::keepsOthersOut,
                    !request.timeout().isZero());
        }
    }

    @Override
    public Optional<Lease> lostLease(LeaseRequest request) {
        return request.resources().getFirst().space() == Resource.Space.LOCK
                ? Heir.ofCall(CALLER.get(), false, namesOf(request), this::keepsOthersOut)
                        .filter(Heir::isDue)
                        .map(Heir::lease)
                : Optional.empty();
    }

    /** Blocks until the calling code is due as an heir, if it is one. */
    private void awaitTurnAsHeir(LeaseRequest request) {
        Heir.ofCall(CALLER.get(), !request.timeout().isZero(), namesOf(request), this::keepsOthersOut)
                .ifPresent(heir -> {
                    Ticker ticker = engine.redlock().ticker();
                    long began = ticker.nanos();
                    while (!heir.isDue()
                            && ticker.nanos() - began < request.timeout().toNanos()
                            && !Thread.currentThread().isInterrupted()) {
                        LockSupport.parkNanos(LockClaim.LOOK.toNanos());
                    }
                });
    }

    private static List<Hold> locksAround(Exchange caller, List<String> names) {
        List<Hold> seen =
                ExchangeCopyKinds.isAwaited(caller) ? SeenHolds.named(caller, names) : SeenHolds.ownedBy(caller, names);
        return Stream.concat(
                        seen.stream().filter(lock -> lock.turns().waitsFor(ExchangeWork.lineageOf(caller))),
                        SentLocks.touching(caller, names).stream())
                .toList();
    }

    private static Optional<TransactionHolds> kept() {
        Exchange caller = CALLER.get();
        return Optional.ofNullable(caller == null ? TransactionHolds.ofThread() : HeldLocks.ofTransaction(caller));
    }

    /**
     * Whether the lock is valid or in doubt, and belongs to this engine. The check of the lease comes first, because a
     * stopped component has no engine to compare.
     */
    private boolean isOnEngine(Hold lock) {
        return !lock.watch().hasEnded() && keepsOthersOut(lock);
    }

    private boolean keepsOthersOut(Hold lock) {
        return lock.keepsOthersOut() && engine.equals(lock.engine().get());
    }

    private static List<String> namesOf(LeaseRequest request) {
        return request.resources().stream().map(Resource::name).toList();
    }
}
