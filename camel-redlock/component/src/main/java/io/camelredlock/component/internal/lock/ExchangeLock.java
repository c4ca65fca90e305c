// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import io.camelredlock.component.OnLost;
import io.camelredlock.component.RedlockScope;
import io.camelredlock.component.internal.engine.CamelEngine;
import io.camelredlock.component.internal.lock.LockEntries.LockEntry;
import io.camelredlock.core.AbortSignal;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Loss;
import io.camelredlock.core.Release;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A lease that exchanges hold: its entries, the earliest time of its release, and the handling of its loss.
 * Thread-safe.
 */
final class ExchangeLock {

    /** How a lock is held. {@code minHold} completes when the lock may be released. */
    record Terms(RedlockScope scope, OnLost onLost, CompletionStage<?> minHold) {
        static final Terms PASSED =
                new Terms(RedlockScope.manual, OnLost.ignore, CompletableFuture.completedStage(null));
    }

    private static final Logger LOG = LoggerFactory.getLogger(ExchangeLock.class);

    private final Lease lease;
    private final Terms terms;
    private final Supplier<CamelEngine> engine;
    private final Runnable onReleased;
    private final LockEntries entries = new LockEntries();

    private volatile Function<Exchange, String> holder = asking -> "an exchange of this context";
    private volatile boolean ended;
    private volatile boolean abandoned;

    ExchangeLock(Lease lease, Terms terms, Supplier<CamelEngine> engine, Runnable onReleased) {
        this.lease = lease;
        this.terms = terms;
        this.engine = engine;
        this.onReleased = onReleased;
        if (isManual()) {
            entries.enter(LockEntry.LASTING);
        }
    }

    Lease lease() {
        return lease;
    }

    boolean isManual() {
        return terms.scope() == RedlockScope.manual;
    }

    Supplier<CamelEngine> engine() {
        return engine;
    }

    /** Whether a step or user code has released the lease or handed it over. */
    boolean isEnded() {
        return ended || isReleased();
    }

    /** Whether user code has released the lease directly. */
    boolean isReleasedElsewhere() {
        return !ended && isReleased();
    }

    private boolean isReleased() {
        return !abandoned && lease.loss().filter(loss -> !isUnwanted(loss)).isPresent();
    }

    boolean covers(List<String> resources) {
        return !isEnded() && lease.resources().containsAll(resources);
    }

    boolean touches(List<String> resources) {
        return !isEnded() && lease.resources().stream().anyMatch(resources::contains);
    }

    void heldBy(Function<Exchange, String> description) {
        holder = description;
    }

    String describeHolder(Exchange asking) {
        return holder.apply(asking);
    }

    LockEntries entries() {
        return entries;
    }

    boolean isWithinMinHold() {
        return !terms.minHold().toCompletableFuture().isDone();
    }

    /** Releases the lock in the background, unless it has ended. */
    void release() {
        if (!ended) {
            end(Lease::releaseAsync);
        }
    }

    /** Releases the lock and delivers the result on the executor. */
    CompletionStage<Release> release(Executor threads) {
        return end(held -> held.releaseAsync(threads));
    }

    private CompletionStage<Release> end(Function<Lease, CompletionStage<Release>> release) {
        ended = true;
        return terms.minHold().thenCompose(over -> release.apply(lease)).whenComplete(this::released);
    }

    private void released(@Nullable Release result, @Nullable Throwable failure) {
        onReleased.run();
        if (failure != null) {
            LOG.warn("Lock {} could not be released and will expire: {}", lease.resources(), failure.getMessage());
        } else if (result == Release.EXPIRED || result == Release.TAKEN_OVER) {
            LOG.warn("Lock {} was lost before it was released: {}", lease.resources(), result);
        }
    }

    /** Turns the lease into a hand-over string. If that fails, the exchange keeps the lock. */
    CompletionStage<String> handOver(Duration ttl) {
        return lease.handoverAsync(ttl).thenApply(text -> {
            ended = true;
            onReleased.run();
            return text;
        });
    }

    /** Lets the lease expire. */
    void abandon() {
        abandoned = !ended;
        lease.abandon();
    }

    /** The exception for an exchange; empty if the lease is valid or released, or if the route ignores losses. */
    Optional<LeaseLostException> loss() {
        try {
            if (terms.onLost() == OnLost.fail && isLost()) {
                AbortSignal.of(lease).throwIfAborted();
            }
            return Optional.empty();
        } catch (LeaseLostException lost) {
            return Optional.of(lost);
        }
    }

    boolean isLost() {
        return !ended
                && (abandoned || lease.loss().filter(ExchangeLock::isUnwanted).isPresent());
    }

    private static boolean isUnwanted(Loss loss) {
        return loss.reason() != Loss.Reason.RELEASED && loss.reason() != Loss.Reason.HANDED_OVER;
    }
}
