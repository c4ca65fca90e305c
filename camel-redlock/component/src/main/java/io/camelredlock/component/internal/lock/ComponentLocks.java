// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import io.camelredlock.component.internal.engine.CamelEngine;
import io.camelredlock.component.internal.lock.ExchangeLock.Terms;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.camel.Exchange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks the locks that one component holds or waits for. Thread-safe. */
public final class ComponentLocks {

    private static final Logger LOG = LoggerFactory.getLogger(ComponentLocks.class);

    /** After this many acquisitions, forget the leases that user code has released directly. */
    private static final int SWEEP = 1_000;

    private final Supplier<CamelEngine> engine;
    private final BooleanSupplier started;
    private final Set<CompletableFuture<?>> waiting = ConcurrentHashMap.newKeySet();
    private final Map<Lease, ExchangeLock> held = new ConcurrentHashMap<>();

    private final AtomicLong made = new AtomicLong();

    public ComponentLocks(Supplier<CamelEngine> engine, BooleanSupplier started) {
        this.started = started;
        this.engine = engine;
    }

    /** The executor on which a step receives its result. */
    Executor resultThreads(boolean synchronous) {
        if (!started.getAsBoolean()) {
            throw new RejectedExecutionException("the redlock component is not started");
        }
        return AsyncStep.threads(synchronous, engine.get().routes());
    }

    public Redlock redlock() {
        return engine.get().redlock();
    }

    /** Delivers the result on the executor. Cancelling the future stops the wait. */
    @SuppressWarnings({
        "CollectionUndefinedEquality", // futures compare by identity
        "FutureReturnValueIgnored" // the caller handles the failure
    })
    CompletableFuture<Optional<Lease>> acquire(LeaseRequest request, Executor threads) {
        CompletableFuture<Optional<Lease>> acquiring = redlock().acquireAsync(request, threads);
        waiting.add(acquiring);
        acquiring.whenComplete((lease, failure) -> waiting.remove(acquiring));
        return acquiring;
    }

    ExchangeLock register(Lease lease, LockSettings settings) {
        Terms terms = new Terms(settings.getScope(), settings.getOnLost(), minimum(settings.getMinHold()));
        ExchangeLock lock = new ExchangeLock(lease, terms, engine, () -> held.remove(lease));
        held.put(lease, lock);
        if (made.incrementAndGet() % SWEEP == 0) {
            held.values().removeIf(ExchangeLock::isReleasedElsewhere);
        }
        lease.addListener((lost, loss) -> held.remove(lease));
        return lock;
    }

    /** Whether this component has released the lease, although the nodes may not know yet. */
    boolean isReleased(Lease lease) {
        ExchangeLock lock = held.get(lease);
        return lock != null && lock.isEnded();
    }

    /** Describes the exchange of this component that holds one of the resources, if any. */
    Optional<String> holderOf(List<String> resources, Exchange asking) {
        return held.values().stream()
                .filter(lock -> lock.touches(resources) && !lock.isLost())
                .findAny()
                .map(lock -> lock.describeHolder(asking));
    }

    /** Wraps a lease that another part of the process has put into the exchange. */
    ExchangeLock passed(Lease lease) {
        return new ExchangeLock(lease, Terms.PASSED, engine, () -> held.remove(lease));
    }

    boolean sharesEngineWith(ExchangeLock lock) {
        return lock.engine() == engine || lock.engine().get() == engine.get();
    }

    private CompletionStage<?> minimum(long millis) {
        CompletableFuture<?> over = new CompletableFuture<>();
        if (millis <= 0) {
            over.complete(null);
        } else {
            engine.get().schedule(Duration.ofMillis(millis), () -> over.complete(null));
        }
        return over;
    }

    static void releaseUnused(Lease lease) {
        lease.releaseAsync();
    }

    public int held() {
        return held.size();
    }

    /** Cancels all waits. Held locks are left to expire, because work may still run under them. */
    public void stop() {
        waiting.forEach(acquiring -> acquiring.cancel(true));
        List<List<String>> inUse = held.values().stream()
                .filter(lock -> !lock.isEnded())
                .map(lock -> lock.lease().resources())
                .toList();
        if (!inUse.isEmpty()) {
            LOG.warn("The component stopped while locks {} were in use; they are left to expire", inUse);
        }
        held.values().forEach(ExchangeLock::abandon);
        held.clear();
    }
}
