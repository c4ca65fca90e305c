// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.recipe;

import io.camelredlock.component.internal.engine.CamelEngine;
import io.camelredlock.component.internal.engine.Counters.Event;
import io.camelredlock.component.internal.lock.ComponentLocks;
import io.camelredlock.core.recipes.Once;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.RuntimeCamelException;
import org.apache.camel.spi.UnitOfWork;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maps Camel's calls of an idempotent repository to {@link Once}. Camel also confirms and removes keys that the caller
 * has not taken, so only the owner of a key may end it. Thread-safe.
 */
public final class RepositoryKeys {

    private static final Logger LOG = LoggerFactory.getLogger(RepositoryKeys.class);

    private final RepositorySettings settings;
    private final Supplier<CamelEngine> engine;
    private final ComponentLocks locks;
    private final AtomicBoolean pollsFail = new AtomicBoolean();

    /** A key has a second entry if it was taken again while the work of a lost lease still runs. */
    private final Map<String, List<TakenKey>> taken = new HashMap<>();

    public RepositoryKeys(RepositorySettings settings, Supplier<CamelEngine> engine, ComponentLocks locks) {
        this.settings = settings;
        this.engine = engine;
        this.locks = locks;
    }

    public String name() {
        return settings.name();
    }

    /** A cluster service may replace its engine, so callers must not keep the result. */
    public Once once() {
        return settings.on(locks.redlock());
    }

    /** Checks the options, connects and starts the counters. */
    public void prepare() {
        settings.on(locks.redlock());
        engine.get().counters().prepare(name(), Event.DUPLICATE, Event.MARK_UNWRITTEN);
    }

    /**
     * A message waits for a key in progress. If it were dropped as a duplicate, Camel would acknowledge it, and it would
     * be lost if the worker has crashed.
     */
    public boolean add(Exchange exchange, String key) {
        if (isFromPoll(exchange)) {
            return tryAdd(exchange, key);
        }
        if (find(key, own -> own.isHeld() && own.isSeenBy(exchange)).isPresent()) {
            return false;
        }
        Optional<Once.Claim> claim = await(key);
        // With removeOnFailure=false, Camel makes no call after a failure, and the key counts as done.
        claim.ifPresentOrElse(
                begun -> keep(key, begun, exchange, this::finish),
                () -> engine.get().counters().count(Event.DUPLICATE, name()));
        return claim.isPresent();
    }

    /** A read lock is taken before routing starts. A pooled exchange has a unit of work even then. */
    private static boolean isFromPoll(Exchange exchange) {
        UnitOfWork work = exchange.getUnitOfWork();
        return work == null
                || (work.getRoute() == null && exchange.getProperty(ExchangePropertyKey.FILE_EXCHANGE_FILE) != null);
    }

    private Optional<Once.Claim> await(String key) {
        try {
            return once().begin(key);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new RejectedExecutionException(
                    "interrupted while waiting for a key of '" + name() + "'", interrupted);
        } catch (TimeoutException inProgress) {
            throw RuntimeCamelException.wrapRuntimeCamelException(inProgress);
        }
    }

    /** Never throws: after an exception, Camel would not remove the other keys of the same listing. */
    public boolean tryAdd(@Nullable Exchange exchange, String key) {
        try {
            Optional<Once.Claim> claim = isInProgress(key) ? Optional.empty() : once().tryBegin(key);
            claim.ifPresent(begun -> keep(key, begun, exchange, this::endFile));
            pollsFail.set(false);
            return claim.isPresent();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        } catch (RuntimeException failure) {
            if (!pollsFail.getAndSet(true)) {
                LOG.warn("Repository '{}' leaves files for a later poll: {}", name(), failure.getMessage());
            }
            return false;
        }
    }

    /** Camel may have confirmed or removed another key, as it computes the key again after preMove and the route. */
    private void endFile(TakenKey own, Exchange exchange) {
        if (exchange.isFailed()) {
            release(own);
        } else {
            finish(own, exchange);
        }
    }

    private void keep(String key, Once.Claim claim, @Nullable Exchange owner, BiConsumer<TakenKey, Exchange> atEnd) {
        TakenKey own = new TakenKey(key, claim, owner, atEnd);
        synchronized (this) {
            List<TakenKey> ofKey = taken.computeIfAbsent(key, first -> new ArrayList<>(1));
            ofKey.removeIf(lost -> lost.isOwnedBy(owner));
            ofKey.add(own);
        }
        // Camel never ends the key of a failed download. A late confirm must still find the others.
        CamelEngine timers = engine.get();
        claim.lease()
                .addListener(
                        (lease, loss) -> timers.schedule(Duration.ofMillis(settings.retention()), () -> drop(own)));
        if (owner != null) {
            own.attachTo(owner);
            locks.guard(owner, claim.lease());
        }
    }

    public boolean confirm(@Nullable Exchange caller, String key) {
        return find(key, own -> own.isOwnedBy(caller))
                .map(own -> finish(own, caller))
                .orElse(false);
    }

    public boolean remove(@Nullable Exchange caller, String key) {
        return find(key, own -> own.isOwnedBy(caller)).map(this::release).orElse(false);
    }

    private boolean finish(TakenKey own, @Nullable Exchange exchange) {
        if (exchange != null && own.isUnfinished(exchange)) {
            release(own);
            return false;
        }
        if (!drop(own)) {
            return false;
        }
        boolean marked = own.claim().finish();
        if (!marked) {
            countUnwritten();
        }
        return marked;
    }

    private void countUnwritten() {
        try {
            engine.get().counters().count(Event.MARK_UNWRITTEN, name());
        } catch (RejectedExecutionException | IllegalStateException stopped) {
            LOG.debug("The unwritten mark is not counted, because the engine is closed", stopped);
        }
    }

    private boolean release(TakenKey own) {
        boolean open = drop(own);
        if (open) {
            own.claim().close();
        }
        return open;
    }

    /** Returns true to the one caller that ends the key. */
    private synchronized boolean drop(TakenKey own) {
        List<TakenKey> ofKey = taken.get(own.key());
        boolean open = ofKey != null && ofKey.remove(own);
        taken.remove(own.key(), List.of());
        return open;
    }

    private synchronized Optional<TakenKey> find(String key, Predicate<TakenKey> wanted) {
        return taken.getOrDefault(key, List.of()).stream().filter(wanted).findFirst();
    }

    public boolean isInProgress(String key) {
        return find(key, TakenKey::isHeld).isPresent();
    }

    synchronized int inProgress() {
        return (int) taken.values().stream()
                .flatMap(List::stream)
                .filter(TakenKey::isHeld)
                .count();
    }

    long counted(Event event) {
        return engine.get().counters().get(event, name());
    }
}
