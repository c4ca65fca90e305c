// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.steps.IdempotentConsumerStep;
import io.camelredlock.component.internal.exchange.transaction.OrderedCompletion;
import io.camelredlock.component.internal.exchange.work.ExchangeWork;
import io.camelredlock.component.internal.lock.common.ComponentLocks;
import io.camelredlock.component.internal.lock.common.DefaultTextCheck;
import io.camelredlock.component.internal.support.camel.PooledExchanges;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.engine.FeatureCounters.Event;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.core.spi.Ticker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.RuntimeCamelException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maps Camel's calls of an idempotent repository to {@link Once}, which leases a key while a member works on it and
 * marks it afterwards. Camel also confirms and removes keys that the caller has not taken, so only the owner of a key
 * may end it. Thread-safe.
 */
public final class RepositoryOperations implements FinishedKeyCache.Store {

    private static final Logger LOG = LoggerFactory.getLogger(RepositoryOperations.class);

    private final RepositorySettings settings;
    private final Supplier<CamelEngine> engine;
    private final ComponentLocks locks;
    private final AtomicBoolean hasWarnedOfRepeat = new AtomicBoolean();
    private final AtomicBoolean pollsFail = new AtomicBoolean();
    private final DefaultTextCheck defaultText = new DefaultTextCheck();
    private final FinishedKeyCache finished;
    private volatile @Nullable EngineOnce current;

    /**
     * The keys in progress. A key has a second entry if it was taken again while the work of a lost lease still runs.
     * The lists are immutable.
     */
    private final Map<String, List<TakenKey>> taken = new ConcurrentHashMap<>();

    /** When each lease was lost, the earliest first. */
    @GuardedBy("this")
    private final Map<TakenKey, Long> lost = new LinkedHashMap<>();

    private record EngineOnce(Redlock redlock, Once once) {}

    public RepositoryOperations(RepositorySettings settings, Supplier<CamelEngine> engine, ComponentLocks locks) {
        this.settings = settings;
        this.engine = engine;
        this.locks = locks;
        this.finished =
                new FinishedKeyCache(this, () -> locks.redlock().ticker().nanos(), settings.retention());
    }

    public String name() {
        return settings.name();
    }

    /**
     * Returns the {@link Once} on the present engine. A cluster service may replace its engine, so callers must not
     * keep the result.
     */
    public Once once() {
        Redlock redlock = locks.redlock();
        EngineOnce known = current;
        if (known == null || !known.redlock().equals(redlock)) {
            known = new EngineOnce(redlock, settings.on(redlock));
            current = known;
        }
        return known.once();
    }

    /** Lets the key be processed again. This member's folders notice that in their next poll. */
    public boolean forget(String key) {
        try {
            return once().forget(key);
        } finally {
            finished.outdate();
        }
    }

    public void clear() {
        try {
            once().clear();
        } finally {
            finished.outdate();
        }
    }

    /** Checks the options, connects and starts the counters. */
    public void prepare() {
        settings.on(locks.redlock());
        engine.get().counters().prepare(name(), Event.DUPLICATE, Event.MARK_UNWRITTEN);
    }

    /**
     * Takes the key for an exchange, and waits if the key is in progress. If the message were dropped as a duplicate
     * instead, Camel would acknowledge it, and it would be lost if the other worker has crashed.
     */
    boolean add(Exchange exchange, String key, Optional<IdempotentConsumerStep.Block> block) {
        defaultText.check(List.of(key));
        Optional<TakenKey> kept = find(key, own -> isKeptFor(own, exchange));
        if (kept.isPresent()) {
            return block.isPresent() && kept.get().retry(exchange, block.get(), this);
        }
        Optional<Once.Claim> claim = await(key, exchange);
        if (claim.isEmpty()) {
            engine.get().counters().count(Event.DUPLICATE, name());
            return false;
        }
        MessageKey own = new MessageKey(key, claim.get(), exchange, settings.markAfterBlock());
        keep(own, exchange);
        // A caller other than an idempotentConsumer removes a failed key itself, or wants it to count as done.
        block.ifPresentOrElse(steps -> own.begin(exchange, steps, this), () -> own.begin(exchange, false, this));
        return true;
    }

    /** Whether the work for the key goes on, and cannot end before the exchange does. */
    private static boolean isKeptFor(TakenKey own, Exchange exchange) {
        boolean goesOn = own.isHeld() ? !own.hasFailed() : own.keepsOthersOut() && !own.hasStopped();
        return goesOn && own.waitsFor(exchange);
    }

    private Optional<Once.Claim> await(String key, Exchange exchange) {
        try {
            makeWayFor(key, exchange);
            KeyWait wait = new KeyWait(settings, locks.redlock(), key, () -> keptBy(exchange));
            return once().begin(key, () -> {
                makeWayFor(key, exchange);
                wait.check();
            });
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new RejectedExecutionException(
                    "interrupted while waiting for a key of '" + name() + "'", interrupted);
        } catch (TimeoutException inProgress) {
            throw RuntimeCamelException.wrapRuntimeCamelException(inProgress);
        }
    }

    private void makeWayFor(String key, @Nullable Exchange exchange) {
        entriesOf(key).forEach(earlier -> earlier.makeWayFor(exchange));
    }

    /** Returns the keys that stay in progress for as long as the exchange waits. */
    private List<String> keptBy(Exchange exchange) {
        return all(own -> own.waitsFor(exchange) && own.keepsOthersOut()).stream()
                .map(TakenKey::key)
                .toList();
    }

    /** Whether a poll should try to take a listed file. False if the file is finished, or if Redis fails. */
    boolean isOpen(String key, FinishedKeyCache.Folder folder) {
        try {
            return !finished.isDone(key, folder);
        } catch (RuntimeException failure) {
            logFailedPoll(failure);
            return false;
        }
    }

    @Override
    public boolean isDone(String key) {
        return once().isDone(key);
    }

    @Override
    public Map<String, OptionalLong> readAll(List<String> keys) {
        return settings.marksOn(locks.redlock()).readAll(keys);
    }

    /**
     * Tries once to take the key. It never throws: after an exception, Camel would not remove the other keys of the
     * same listing.
     */
    boolean tryAdd(@Nullable Exchange exchange, String key) {
        try {
            makeWayFor(key, exchange);
            boolean added = !isInProgress(key) && takePolled(key, exchange);
            pollsFail.set(false);
            return added;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        } catch (RuntimeException failure) {
            logFailedPoll(failure);
            return false;
        }
    }

    private void logFailedPoll(RuntimeException failure) {
        if (!pollsFail.getAndSet(true)) {
            LOG.warn("Repository '{}' leaves files for a later poll: {}", name(), failure.getMessage());
        }
    }

    private boolean takePolled(String key, @Nullable Exchange owner) throws InterruptedException {
        if (owner != null && FolderOptions.ofLocalFile(owner).isPresent()) {
            Optional<TakenKey> file =
                    FileKey.take(key, owner, new FileKey.RepositoryParts(settings, engine.get(), once(), this));
            file.ifPresent(own -> keep(own, owner));
            return file.isPresent();
        }
        defaultText.warn(key); // A refusal would look like a duplicate.
        Optional<Once.Claim> claim = once().tryBegin(key);
        if (claim.isPresent() && owner != null) {
            MessageKey own = new MessageKey(key, claim.get(), owner, false);
            keep(own, owner);
            own.begin(owner, true, this);
        } else if (claim.isPresent()) {
            keep(new TakenKey(key, claim.get(), null, OrderedCompletion.KEYS_END), null);
        }
        return claim.isPresent();
    }

    private void keep(TakenKey own, @Nullable Exchange owner) {
        Lease lease = own.claim().lease();
        Ticker ticker = locks.redlock().ticker();
        enter(own, owner);
        own.leases().forEach(locks.redlock().threadLocks()::keepOthersOut);
        LeaseWatch.of(lease).onLoss(_ -> lost(own, ticker.nanos()));
        if (owner != null) {
            ExchangeWork.beforeLease(owner);
            owner.getExchangeExtension().addOnCompletion(own);
            Hold guard = locks.guard(owner, lease);
            own.guardedBy(guard);
            // Camel does not complete every pooled exchange, so its work could seem to run for ever.
            if (!settings.hasChosenMaxHold() && !PooledExchanges.areOn(owner.getContext())) {
                own.watchWork(locks.redlock(), () -> guard.worker().or(own::awaitedCommit));
            }
        }
    }

    public boolean confirm(@Nullable Exchange caller, String key) {
        return find(key, own -> own.isOwnedBy(caller))
                .map(own -> own.confirm(caller, this))
                .orElse(false);
    }

    public boolean remove(@Nullable Exchange caller, String key) {
        return find(key, own -> own.isOwnedBy(caller))
                .map(own -> own.remove(caller, this))
                .orElse(false);
    }

    /** Marks the key as done. Of several calls that end one key, only the first has an effect, and returns true. This
     * one also returns false if the mark was not written. */
    boolean finish(TakenKey own) {
        if (!drop(own)) {
            return false;
        }
        boolean marked = own.mark();
        if (marked) {
            finished.finished(own.key());
        } else {
            countUnwritten();
        }
        return marked;
    }

    boolean release(TakenKey own) {
        boolean open = dropUnmarked(own);
        if (open && !isFreedLater(own)) {
            own.free();
        }
        return open;
    }

    /** Marks the key together with the others that the same commit or exchange ends. */
    boolean finishInBatch(TakenKey own, Runnable ifUnwritten) {
        boolean open = drop(own);
        if (open) {
            KeyBatch.finish(own.claim(), () -> {
                ifUnwritten.run();
                countUnwritten();
            });
        }
        return open;
    }

    void releaseInBatch(TakenKey own) {
        if (dropUnmarked(own) && !isFreedLater(own)) {
            KeyBatch.free(own.claim());
        }
    }

    /** Leaves a lost key to the parts that still run under it, and returns whether there are any. */
    private boolean isFreedLater(TakenKey own) {
        boolean waits = own.waitsForParts();
        if (waits) {
            own.freeAfterParts(engine.get().routes());
        }
        return waits;
    }

    /** Frees all chosen keys together. */
    void releaseAll(Predicate<TakenKey> chosen) {
        Once.closeAll(all(chosen).stream()
                .filter(own -> dropUnmarked(own) && !isFreedLater(own))
                .map(TakenKey::claim)
                .toList());
    }

    private boolean dropUnmarked(TakenKey own) {
        boolean open = drop(own);
        if (open
                && own instanceof MessageKey key
                && key.hasPassedBlockInTransaction()
                && key.isHeld()
                && !hasWarnedOfRepeat.getAndSet(true)) {
            LOG.warn(
                    "Repository '{}' frees a key whose block has succeeded, because the work around it failed in a transaction."
                            + " The block will run again. If no rollback undoes its effect, as with a mail, set markAfterBlock=true on the repository. This is logged once",
                    name());
        }
        return open;
    }

    private void countUnwritten() {
        try {
            engine.get().counters().count(Event.MARK_UNWRITTEN, name());
        } catch (RejectedExecutionException | IllegalStateException stopped) {
            LOG.debug("The unwritten mark is not counted, because the engine is closed", stopped);
        }
    }

    public boolean isInProgress(String key) {
        return find(key, TakenKey::isHeld).isPresent();
    }

    /** Whether the transaction of the calling thread has done the work for the key, and has yet to commit. */
    public boolean awaitsOwnCommit(String key) {
        return find(key, own -> own.waitsForThisThread() && !own.hasFailed()).isPresent();
    }

    int inProgress() {
        return all(TakenKey::isHeld).size();
    }

    long counted(Event event) {
        return engine.get().counters().get(event, name());
    }

    /** Lists a key as in progress. It replaces an entry whose lease the same owner has lost. */
    private void enter(TakenKey own, @Nullable Exchange owner) {
        find(own.key(), earlier -> earlier.isOwnedBy(owner)).ifPresent(this::drop);
        synchronized (this) {
            taken.merge(
                    own.key(),
                    List.of(own),
                    (old, added) -> Stream.concat(old.stream(), added.stream()).toList());
        }
    }

    /**
     * Notes the loss of a key's lease. Slow work may still confirm a key after its lease was lost, but Camel never ends
     * the key of a failed download. So each loss drops the entries that were lost longer ago than the retention, unless
     * an exchange still claims them.
     */
    private synchronized void lost(TakenKey own, long nowNanos) {
        lost.entrySet().stream()
                .takeWhile(entry -> nowNanos - entry.getValue() > TimeUnit.MILLISECONDS.toNanos(settings.retention()))
                .map(Map.Entry::getKey)
                .filter(old -> !old.keepsOthersOut())
                .toList()
                .forEach(old -> {
                    drop(old);
                    old.leases().forEach(Lease::releaseAsync);
                });
        if (entriesOf(own.key()).contains(own)) {
            lost.put(own, nowNanos);
        }
    }

    /** Takes the key off the list of those in progress. Returns true only to the first caller, who must end the key. */
    private synchronized boolean drop(TakenKey own) {
        List<TakenKey> rest = new ArrayList<>(entriesOf(own.key()));
        boolean wasOpen = rest.remove(own);
        if (rest.isEmpty()) {
            taken.remove(own.key());
        } else {
            taken.put(own.key(), List.copyOf(rest));
        }
        lost.remove(own);
        return wasOpen;
    }

    private Optional<TakenKey> find(String key, Predicate<TakenKey> wanted) {
        for (TakenKey own : entriesOf(key)) {
            if (wanted.test(own)) {
                return Optional.of(own);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the chosen keys in progress. It passes over all of them, so a message that neither waits nor fails must
     * not call it.
     */
    private List<TakenKey> all(Predicate<TakenKey> wanted) {
        return taken.values().stream().flatMap(List::stream).filter(wanted).toList();
    }

    private List<TakenKey> entriesOf(String key) {
        return taken.getOrDefault(key, List.of());
    }
}
