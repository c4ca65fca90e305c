// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.steps.IdempotentConsumerStep;
import io.camelredlock.component.internal.exchange.transaction.OrderedCompletion;
import io.camelredlock.component.internal.exchange.work.ExchangeWork;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.recipes.Once;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * A key in progress and its owner: an exchange, or the repository if the caller named no exchange. Only the owner may
 * end the key, because Camel also confirms and removes keys for callers that have not taken them. Thread-safe.
 *
 * <p>It is a completion of its exchange. Camel moves completions when one exchange continues as another, as after
 * {@code seda:}, and a route cannot remove them as it can remove properties.
 */
class TakenKey extends OrderedCompletion {

    private final String key;
    private final Once.Claim claim;
    private final @Nullable String exchangeId;

    /** The lock that stands for the key in its exchange. Null if it has none. */
    private volatile @Nullable Hold guard;

    TakenKey(String key, Once.Claim claim, @Nullable Exchange owner, int order) {
        super(order);
        this.key = key;
        this.claim = claim;
        this.exchangeId = owner == null ? null : owner.getExchangeId();
    }

    final String key() {
        return key;
    }

    final Once.Claim claim() {
        return claim;
    }

    /** True in doubt too. */
    final boolean isHeld() {
        return !LeaseWatch.of(claim.lease()).hasEnded();
    }

    /** Whether the key is held, or claimed after an outage. */
    final boolean keepsOthersOut() {
        Hold lock = guard;
        return lock == null ? isHeld() : lock.keepsOthersOut();
    }

    final void guardedBy(Hold lock) {
        guard = lock;
    }

    /** Returns all leases that the work has so far. */
    List<Lease> leases() {
        return List.of(claim.lease());
    }

    /** Whether the key is lost, and parts of its exchange still run under it. It must not be freed before they end. */
    final boolean waitsForParts() {
        Hold lock = guard;
        return lock != null && lock.claim().waitsForParts();
    }

    /** Frees the key once those parts have ended. */
    final void freeAfterParts(Executor mayBlock) {
        Objects.requireNonNull(guard).claim().afterParts().thenRunAsync(this::free, mayBlock);
    }

    /**
     * Ends the claim for an item that has come again, if the earlier attempt has stopped, with all its parts and
     * on both sides of a queue. Any member may then do the work.
     */
    final void makeWayFor(@Nullable Exchange exchange) {
        Hold lock = guard;
        if (lock != null && lock.claim().isActive() && hasStopped()) {
            Optional.ofNullable(exchange).map(ExchangeWork::lineageOf).ifPresent(lock.claim()::excuse);
            if (!waitsForParts() && !lock.turns().isHandedOn()) {
                leases().forEach(Lease::releaseAsync);
            }
        }
    }

    /** Whether the work under the key has stopped short of its end, although its exchange may still handle that. */
    boolean hasStopped() {
        return isCutShort();
    }

    /** Lets only the time without a worker count towards the {@code maxHold} of the key. */
    void watchWork(Redlock redlock, Supplier<Optional<String>> worker) {
        redlock.threadLocks().watchWork(claim.lease(), worker);
    }

    /** Describes the open transaction for which the key waits, if any. */
    Optional<String> awaitedCommit() {
        return Optional.empty();
    }

    /** Whether the loss of the lease has kept a step from running, even if the route then caught that failure. */
    final boolean isCutShort() {
        Hold lock = guard;
        return lock != null && lock.isCutShort();
    }

    /** Whether the caller may confirm or remove the key. Null stands for a caller without an exchange. */
    final boolean isOwnedBy(@Nullable Exchange caller) {
        if (caller == null || exchangeId == null) {
            return caller == null && exchangeId == null;
        }
        return wasTakenBy(caller) || isCompletionOf(caller);
    }

    boolean isCompletionOf(Exchange exchange) {
        return exchange.getExchangeExtension().containsOnCompletion(this);
    }

    final boolean wasTakenBy(Exchange exchange) {
        return exchange.getExchangeId().equals(exchangeId);
    }

    /** Whether the key stays in progress until the exchange has ended, so that the exchange must not wait for it. */
    boolean waitsFor(Exchange exchange) {
        return isOwnedBy(exchange);
    }

    /** Whether the key stays in progress until the transaction of the calling thread has ended. */
    boolean waitsForThisThread() {
        return false;
    }

    /** Whether the key is about to be freed, because its work has failed. */
    boolean hasFailed() {
        return false;
    }

    /** Begins the work again if the exchange is retrying the block in which it failed, and returns whether it is. */
    boolean retry(Exchange exchange, IdempotentConsumerStep.Block block, RepositoryOperations keys) {
        return false;
    }

    /** Answers the owner's call of {@code remove}. */
    boolean remove(@Nullable Exchange caller, RepositoryOperations keys) {
        return keys.release(this);
    }

    /** Answers the owner's call of {@code confirm}. */
    boolean confirm(@Nullable Exchange caller, RepositoryOperations keys) {
        return keys.finish(this);
    }

    /** Writes the mark, gives up the leases and returns whether a quorum has the mark. */
    boolean mark() {
        return claim.finish();
    }

    /** Gives up the leases and waits for Redis, so that a retry finds the key free. */
    void free() {
        claim.close();
    }
}
