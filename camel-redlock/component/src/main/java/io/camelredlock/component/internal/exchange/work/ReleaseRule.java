// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.ReentryCount.LockEntry;
import io.camelredlock.component.internal.exchange.hold.Use;
import io.camelredlock.component.internal.exchange.transaction.CurrentTransaction;
import io.camelredlock.component.internal.exchange.transaction.WatchedTransaction;
import io.camelredlock.component.internal.support.camel.ExchangeCopyKinds;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.core.Release;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a release step, or the end of a policy's block, does to a lock or permit. It often sends no release,
 * because others may still need the lease. Stateless.
 *
 * <p>A lease stays on Redis while its {@link Hold} has a <em>user</em>: an exchange, a transaction or a call. An
 * exchange can take the same lock several times, and each time counts as an <em>entry</em>. So a release step only
 * gives back one entry. With its last entry the exchange <em>leaves</em> the hold, and the hold releases the lease
 * after its last user.
 *
 * <p>The release must not come before a commit, or the next holder would read old data. The first row that applies
 * decides. The last column is what the step reports if the lock has no other user.
 *
 * <pre>
 * the lock has manual scope         its last entry releases it, even in a transaction    RELEASED
 * the route is transacted, or its   the exchange stays a user until its own end          PUT_OFF
 *   consumer commits the message
 * the exchange has further entries  it gives back one, and stays a user                  STILL_HELD
 * a caller's transaction is open    it leaves, and that transaction becomes a user       PUT_OFF
 * otherwise                         it leaves                                            RELEASED
 * </pre>
 *
 * <p>A caller's transaction, as of {@code @Transactional}, takes no permit, and no lock with
 * {@code holdUntilCommit=false}.
 *
 * <p>Queues add two rules. An exchange that has sent the lock to {@code seda:} is a <em>sender</em>, and stays a user
 * beside the queued exchange. It may leave a permit or such a lock even in a transacted route, so that the queued
 * exchange can enter. And the release step of a queued exchange makes its senders leave too, unless another queued
 * exchange still uses the lock.
 */
public final class ReleaseRule {

    /** The results of a release step that sends no release. Users read these names in a header. */
    private enum Unreleased {
        /** A transaction, a call or minHold keeps the lock for now. */
        PUT_OFF,
        /** The exchange has entered the lock more than once, or another exchange uses it. */
        STILL_HELD,
        /** The exchange has sent the lock to a queue, and it has ended since. */
        ALREADY_RELEASED;

        CompletionStage<String> result() {
            return CompletableFuture.completedFuture(name());
        }
    }

    private ReleaseRule() {}

    /** Returns how often the exchange has entered the lock. */
    public static int entries(Hold hold, Exchange exchange) {
        return SeenHolds.useOf(exchange, hold)
                .map(Use::entries)
                .orElseGet(() -> hold.entriesFrom(0))
                .count();
    }

    /** Leaves one entry in a release step, and returns the result for its header. Never blocks. */
    public static CompletionStage<String> atStep(Hold hold, Exchange exchange) {
        if (!hold.isManual()) {
            return SeenHolds.useOf(exchange, hold)
                    .map(use -> atStep(use, exchange))
                    .orElseGet(Unreleased.ALREADY_RELEASED::result);
        }
        if (!leaveTurn(hold, exchange, hold.entriesFrom(0).leave(LockEntry.of(exchange)))) {
            return Unreleased.STILL_HELD.result();
        }
        hold.release();
        return resultOf(hold);
    }

    /** The same for a use that the caller has found, which may be that of a sender. */
    public static CompletionStage<String> atStep(Use use, Exchange exchange) {
        Hold hold = use.hold();
        if (!use.isOpen()) {
            return (hold.isEnded() ? Unreleased.ALREADY_RELEASED : Unreleased.STILL_HELD).result();
        }
        boolean mayLeaveBeforeCommit = use.isSender() && !hold.lastsUntilCommit();
        if (isPutOff(hold, exchange) && !mayLeaveBeforeCommit) {
            return Unreleased.PUT_OFF.result();
        } else if (!leaveTurn(hold, exchange, use.entries().leave(LockEntry.of(exchange)))) {
            return Unreleased.STILL_HELD.result();
        }
        List<Use> senders = use.hasSent() || !use.isQueued() ? List.of() : hold.sendersBeside(use);
        use.giveUp(keeperOf(use, exchange));
        senders.forEach(Use::giveUp);
        // A sender that is just ending leaves on its own thread.
        return CompletableFuture.allOf(senders.stream().map(Use::left).toArray(CompletableFuture<?>[]::new))
                .thenCompose(_ -> hold.isEnded() || hold.awaitsCommit(hold.names())
                        ? resultOf(hold)
                        : Unreleased.STILL_HELD.result());
    }

    private static CompletionStage<String> resultOf(Hold hold) {
        return hold.sentRelease()
                .<CompletionStage<String>>map(sent -> sent.thenApply(Release::name))
                .orElseGet(Unreleased.PUT_OFF::result);
    }

    /** Leaves the entry of a block. The lock may have ended meanwhile. */
    public static void afterBlock(Use use, Exchange exchange) {
        Hold hold = use.hold();
        if (hold.isEnded()) {
            leaveTurn(hold, exchange, false);
        } else if (!isPutOff(hold, exchange) && leaveTurn(hold, exchange, use.endBlock(exchange))) {
            if (hold.isManual()) {
                hold.release();
            }
            use.giveUp(keeperOf(use, exchange));
            // This comes last, or a copy would take the lease in its property for one that code has passed to it.
            SeenHolds.forget(hold, exchange);
        }
    }

    /** Gives back one entry of the exchange's turn, or all if it was the last. Returns whether it was. */
    private static boolean leaveTurn(Hold hold, Exchange exchange, boolean isLast) {
        if (hold.turns().isEntered()) {
            hold.turns().leave(ExchangeWork.lineageOf(exchange), isLast);
        }
        return isLast;
    }

    /** Whether the exchange stays a user until its own end, because its route or its message is transacted. */
    private static boolean isPutOff(Hold hold, Exchange exchange) {
        return !hold.isManual() && (exchange.isTransacted() || isInTransactionOfMessage(exchange));
    }

    /** Returns the transaction of this thread if that should take the place of the exchange. */
    static @Nullable WatchedTransaction keeperOf(Use use, Exchange exchange) {
        WatchedTransaction current = use.hasLeft() ? null : CurrentTransaction.current(exchange);
        return current != null && (use.hold().lastsUntilCommit() || commitsNext(exchange)) ? current : null;
    }

    /** Whether only the consumer's commit follows the end of the exchange. Even a permit can wait for that. */
    private static boolean commitsNext(Exchange exchange) {
        return isInTransactionOfMessage(exchange) && !ExchangeCopyKinds.isAwaited(exchange);
    }

    private static boolean isInTransactionOfMessage(Exchange exchange) {
        return CurrentTransaction.current(exchange) != null
                && ConsumerTable.has(exchange, Trait.ONE_MESSAGE_PER_TRANSACTION);
    }
}
