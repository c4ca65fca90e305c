// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import io.camelredlock.component.LockNotHeldException;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockScope;
import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.exchange.hold.Doubt;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.HoldRules;
import io.camelredlock.component.internal.exchange.hold.LockPurpose;
import io.camelredlock.component.internal.exchange.hold.Use;
import io.camelredlock.component.internal.exchange.outage.HoldBack;
import io.camelredlock.component.internal.exchange.steps.StepErrorGuard;
import io.camelredlock.component.internal.exchange.transaction.OrderedCompletion;
import io.camelredlock.component.internal.exchange.work.ExchangeHolds;
import io.camelredlock.component.internal.exchange.work.Heir;
import io.camelredlock.component.internal.exchange.work.SeenHolds;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.Permits;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each new lease to its exchange, and tracks the locks that one component holds or waits for. So a later step can
 * find its lock, a failure can name the holder, and a stop can cancel the waits. Thread-safe.
 */
public final class ComponentLocks {

    private static final Logger LOG = LoggerFactory.getLogger(ComponentLocks.class);

    /** After this many acquisitions, forget the leases that user code has released directly. */
    private static final int SWEEP_INTERVAL = 1_000;

    private final Supplier<CamelEngine> engine;
    private final BooleanSupplier started;
    private final HoldBack holdBack;
    private final FreedWaiters freedWaiters = new FreedWaiters();
    private final Set<CompletableFuture<?>> waiting = ConcurrentHashMap.newKeySet();
    private final Map<Lease, Hold> held = new ConcurrentHashMap<>();

    /** The locks whose lease is lost, and whose names are claimed. Empty while Redis is well. */
    private final Map<Lease, Hold> claimed = new ConcurrentHashMap<>();

    private final Map<Integer, EnginePermits> permits = new ConcurrentHashMap<>();

    /** The held and the claimed locks by name, because each step and each look of a waiter asks for them. */
    private final Map<String, List<Hold>> byName = new ConcurrentHashMap<>();

    /**
     * The leases that steps have borrowed from annotated methods. Copies of those exchanges still have such a lease in
     * their property afterwards, and it must not count as passed by user code.
     */
    private final Set<Lease> ofMethods = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private final AtomicLong registrations = new AtomicLong();
    private volatile @Nullable Redlock latest;

    private record EnginePermits(Redlock redlock, Permits permits) {}

    public ComponentLocks(Supplier<CamelEngine> engine, BooleanSupplier started, HoldBack holdBack) {
        this.holdBack = holdBack;
        this.started = started;
        this.engine = engine;
    }

    public HoldBack holdBack() {
        return holdBack;
    }

    public boolean isStarted() {
        return started.getAsBoolean();
    }

    FreedWaiters freedWaiters() {
        return freedWaiters;
    }

    public Redlock redlock() {
        Redlock redlock = engine.get().redlock();
        if (!redlock.equals(latest)) {
            latest = redlock;
        }
        return redlock;
    }

    /** Returns the engine even after its stop, because a lease can still arrive then. */
    private Redlock latestEngine() {
        Redlock known = latest;
        return known != null ? known : redlock();
    }

    public CamelEngine engine() {
        return engine.get();
    }

    public CompletableFuture<Optional<Lease>> acquirePermit(LeaseRequest request, int count) {
        Redlock redlock = redlock();
        EnginePermits shared = permits.compute(
                count,
                (_, known) -> known != null && known.redlock() == redlock // a cluster service may replace its engine
                        ? known
                        : new EnginePermits(redlock, new Permits(redlock, count)));
        return untilStop(shared.permits().acquireAsync(request, Runnable::run));
    }

    /** Cancels the wait when the component stops. */
    @SuppressWarnings({
        "CollectionUndefinedEquality", // futures compare by identity
        "FutureReturnValueIgnored" // the caller handles the failure
    })
    public <T> CompletableFuture<T> untilStop(CompletableFuture<T> acquiring) {
        waiting.add(acquiring);
        acquiring.whenComplete((_, _) -> waiting.remove(acquiring));
        if (!isStarted()) { // The stop may have cancelled the other waits already.
            acquiring.cancel(true);
        }
        return acquiring;
    }

    /** Gives a new lease to the exchange, and sets the result headers. */
    public Hold hold(Exchange exchange, Lease lease, LockPurpose purpose, LockSettings settings) {
        Hold lock = register(lease, purpose, settings);
        prolongDoubtFor(exchange, lock);
        give(lock, purpose.names(), exchange);
        return lock;
    }

    /** Borrows a lock that an annotated method has left to the transaction of this thread. */
    public Optional<Hold> borrowFromMethod(List<String> names, LeaseRequest request, LockSettings settings) {
        return redlock().threadLocks().borrow(request).map(entry -> {
            LockPurpose part = new LockPurpose(LockPurpose.Kind.LOCK, names);
            Hold lock = new Hold(
                    entry.lease(),
                    part,
                    rules(settings),
                    engine,
                    latestEngine(),
                    () -> {},
                    doubtOf(entry.lease(), settings));
            ofMethods.add(entry.lease());
            lock.endWith(entry::close);
            return lock;
        });
    }

    public static void give(Hold lock, List<String> names, Exchange exchange) {
        ExchangeHolds.add(lock, exchange);
        StepErrorGuard.watch(exchange);
        ResultHeaders.acquired(exchange, names, lock);
    }

    /**
     * Fails the exchange if it loses a lease that is no lock of the route. The caller releases the lease.
     *
     * @return the lock that stands for the lease in the exchange
     */
    public Hold guard(Exchange exchange, Lease lease) {
        Hold lock = register(lease, LockPurpose.GUARD, HoldRules.GUARDED, doubtOf(lease, null));
        prolongDoubtFor(exchange, lock);
        ExchangeHolds.add(lock, exchange);
        StepErrorGuard.watch(exchange);
        ResultHeaders.addFencingToken(exchange.getMessage(), lease);
        exchange.getExchangeExtension().addOnCompletion(new OrderedCompletion(OrderedCompletion.FIRST) {
            @Override
            public void onFailure(Exchange failed) {
                SeenHolds.abandonIfStillWorking(failed);
            }
        });
        return lock;
    }

    /** Returns the rules by which a new lock is held. The time of its minHold begins now. */
    public HoldRules rules(LockSettings settings) {
        return new HoldRules(
                settings.getScope(),
                settings.getOnLost(),
                minHoldOver(settings.getMinHold()),
                settings.isHoldUntilCommit());
    }

    /** Tracks the new lease of a step or policy. A tick has no limit by default, and its own alert if it takes long. */
    public Hold register(Lease lease, LockPurpose purpose, LockSettings settings) {
        Hold lock = register(lease, purpose, rules(settings), doubtOf(lease, settings));
        if (purpose.isOfLockStep() && !settings.hasChosenMaxHold()) {
            latestEngine().threadLocks().watchWork(lease, lock::worker);
        }
        return lock;
    }

    private Doubt doubtOf(Lease lease, @Nullable LockSettings settings) {
        return new Doubt(lease, DoubtPause.of(this, settings));
    }

    /** Decides this at the acquisition, because the usual limit of a doubt may pass during a long step. */
    public void prolongDoubtFor(Exchange exchange, Hold lock) {
        if (isStarted() && holdBack.outwaitsDoubt(exchange)) {
            lock.doubt().prolong();
        }
    }

    private Hold register(Lease lease, LockPurpose purpose, HoldRules rules, Doubt doubt) {
        Hold lock = new Hold(lease, purpose, rules, engine, latestEngine(), () -> forget(lease), doubt);
        track(lock, held);
        if (rules.scope() != RedlockScope.manual) { // Nothing may ever release a manual lock that is lost.
            latestEngine().threadLocks().keepOthersOut(lease);
        }
        if (registrations.incrementAndGet() % SWEEP_INTERVAL == 0) {
            sweep();
        }
        lock.watch().onLoss(_ -> noteLoss(lock));
        return lock;
    }

    private void track(Hold lock, Map<Lease, Hold> among) {
        for (String name : lock.names()) {
            byName.merge(
                    name,
                    List.of(lock),
                    (known, added) ->
                            Stream.concat(known.stream(), added.stream()).toList());
        }
        among.put(lock.lease(), lock);
    }

    private void noteLoss(Hold lock) {
        forget(lock.lease());
        track(lock, claimed);
        if (!lock.claim().isActive()) { // checked afterwards, because the release may come in between
            forget(lock.lease());
        }
    }

    /** Returns the held or claimed locks and permits that have one of the names, and have not ended. */
    public Stream<Hold> named(List<String> names) {
        return names.stream()
                .flatMap(name -> byName.getOrDefault(name, List.of()).stream())
                .filter(lock -> !lock.isEnded());
    }

    /** Whether the exchange's unit of work has one of the names, and so keeps it until its own end. */
    public boolean isOfOwnUnit(List<String> names, Exchange exchange) {
        return named(names).anyMatch(lock -> lock.isOfUnitOf(exchange));
    }

    /**
     * Whether the unit of work of a waiter keeps a lock. The wanted one of a sibling does not count, because a part
     * enters it once that sibling has finished. Any thread may ask.
     */
    public boolean unitKeepsOther(List<String> wanted, Exchange waiter, boolean isPart) {
        return heldOrClaimed()
                .filter(lock -> lock.isKeptByUnitOf(waiter))
                .anyMatch(lock -> !(isPart && lock.isPlainLock() && lock.covers(wanted) && lock.isOfUnitOf(waiter)));
    }

    /**
     * Finds a lock with all names that is not lost, and that a copy has left to the exchange's unit of work. Any thread
     * may ask.
     */
    public Optional<Hold> leftTo(List<String> names, Exchange exchange) {
        return named(names)
                .filter(lock -> lock.isPlainLock() && !lock.isLost() && lock.covers(names) && lock.isLeftTo(exchange))
                .findAny();
    }

    /** Returns the step as the heir of a lost lock with one of the names, if it is one. */
    public Optional<Heir> heir(List<String> names, Exchange exchange) {
        return Heir.ofStep(exchange, names, this::sharesEngineWith, claimed.values());
    }

    private void forget(Lease lease) {
        dropNames(claimed.remove(lease));
        dropNames(held.remove(lease));
    }

    private void dropNames(@Nullable Hold lock) {
        for (String name : lock == null ? List.<String>of() : lock.names()) {
            byName.computeIfPresent(name, (_, all) -> {
                List<Hold> rest =
                        all.stream().filter(other -> !other.equals(lock)).toList();
                return rest.isEmpty() ? null : rest;
            });
        }
    }

    private void sweep() {
        held.values().stream().filter(Hold::isReleasedElsewhere).forEach(lock -> forget(lock.lease()));
        claimed.values().stream().filter(lock -> !lock.claim().isActive()).forEach(lock -> forget(lock.lease()));
    }

    /** Returns the locks and permits that this component holds or claims. */
    Stream<Hold> heldOrClaimed() {
        return Stream.concat(held.values().stream(), claimed.values().stream());
    }

    /** Describes the exchange of this component that holds one of the resources, if any. */
    public Optional<String> holderOf(List<String> resources, Exchange asking) {
        return heldOrClaimed()
                .filter(lock -> (lock.touches(resources) && lock.keepsOthersOut()) || lock.awaitsCommit(resources))
                .findAny()
                .map(lock -> lock.describeHolder(asking));
    }

    /** Returns the route that acquired a lock which this component holds or claims. */
    public Optional<String> routeOf(String resource) {
        return heldOrClaimed()
                .filter(lock ->
                        lock.keepsOthersOut() && lock.lease().resources().contains(resource))
                .flatMap(lock -> lock.route().stream())
                .findAny();
    }

    /** Finds a lock on this engine that covers the resources and that the exchange holds or was passed. */
    public Optional<Hold> find(List<String> resources, Exchange exchange) {
        Hold last = null;
        for (Hold lock : SeenHolds.ownedBy(exchange, resources)) {
            last = sharesEngineWith(lock) && lock.covers(resources) ? lock : last;
        }
        return last != null ? Optional.of(last) : passed(exchange).filter(lock -> lock.covers(resources));
    }

    /**
     * Finds the locks that together have the resources, if a transaction has lent some of them. Empty if one lock has
     * them all, or if one is missing. A lock that the exchange has sent to a queue counts too.
     */
    public List<Hold> findSeveral(List<String> resources, Exchange exchange) {
        if (resources.size() == 1 || find(resources, exchange).isPresent()) {
            return List.of();
        }
        Set<Hold> found = new LinkedHashSet<>();
        for (String name : resources) {
            Optional<Hold> lock = find(List.of(name), exchange)
                    .or(() -> SeenHolds.sent(exchange, List.of(name), this::sharesEngineWith)
                            .map(Use::hold));
            if (lock.isEmpty()) {
                return List.of();
            }
            found.add(lock.get());
        }
        return found.size() > 1 && found.stream().anyMatch(Hold::isBorrowed) ? List.copyOf(found) : List.of();
    }

    public Hold require(List<String> resources, Exchange exchange) throws LockNotHeldException {
        Optional<Hold> found = find(resources, exchange);
        if (found.isEmpty()) {
            boolean copy = SeenHolds.named(exchange, resources).stream().anyMatch(lock -> lock.covers(resources));
            throw new LockNotHeldException(resources, copy);
        }
        return found.get();
    }

    /** Finds a lease that user code has put into the exchange property. */
    public Optional<Hold> passed(Exchange exchange) {
        Lease lease = exchange.getProperty(RedlockConstants.LEASE, Lease.class);
        Hold known = lease == null ? null : held.get(lease);
        // This component may have released the lease, although the nodes do not know yet.
        if (lease == null
                || (known != null && known.isEnded())
                || SeenHolds.withLease(exchange, lease).isPresent()) {
            return Optional.empty();
        }
        if (ofMethods.contains(lease)) {
            return Optional.empty();
        }
        LockPurpose purpose = known == null ? LockPurpose.lock(lease) : known.purpose();
        return Optional.of(new Hold(
                lease, purpose, HoldRules.PASSED, engine, latestEngine(), () -> forget(lease), doubtOf(lease, null)));
    }

    @SuppressWarnings("ReferenceEquality")
    public boolean sharesEngineWith(Hold lock) {
        return lock.engine() == engine || lock.engine().get() == engine.get();
    }

    private CompletionStage<?> minHoldOver(long millis) {
        if (millis <= 0) {
            return HoldRules.NO_MIN_HOLD;
        }
        CompletableFuture<?> over = new CompletableFuture<>();
        engine.get().schedule(Duration.ofMillis(millis), () -> over.complete(null));
        return over;
    }

    public int held() {
        sweep();
        return held.size();
    }

    /** Cancels all waits. Held locks and claims are left to expire, because work may still run under them. */
    public void stop() {
        waiting.forEach(acquiring -> acquiring.cancel(true));
        List<List<String>> inUse = held.values().stream()
                .filter(lock -> !lock.isEnded())
                .map(lock -> lock.lease().resources())
                .toList();
        if (!inUse.isEmpty()) {
            LOG.warn("The component stopped while locks {} were in use; they are left to expire", SafeText.line(inUse));
        }
        heldOrClaimed().forEach(Hold::abandon);
        held.clear();
        claimed.clear();
        byName.clear();
        permits.clear();
    }
}
