// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.TransactionHolds;
import io.camelredlock.component.internal.exchange.hold.Use;
import io.camelredlock.component.internal.exchange.hold.UseSet;
import io.camelredlock.component.internal.exchange.transaction.CurrentTransaction;
import io.camelredlock.component.internal.support.camel.ExchangeCopyKinds;
import java.util.ArrayList;
import java.util.List;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * Finds the locks that stay held while an exchange waits: its own, those of the originals that wait for it, those that
 * it has sent to a queue, and those that its transaction keeps. A batch may have thousands, so the answers may be
 * incomplete, but are never empty if there is a lock.
 */
public final class HeldLocks {

    private HeldLocks() {}

    /** Returns the names of such locks. Empty only if there are none. */
    public static List<String> namesAround(Exchange exchange) {
        TransactionHolds kept = ofTransaction(exchange);
        if (kept == null && ExchangeWork.find(exchange) == null) {
            return List.of();
        }
        List<String> names = new ArrayList<>(kept == null ? List.of() : kept.someNames());
        of(exchange).forEach(lock -> names.addAll(lock.names()));
        SentLocks.sent(exchange, UseSet::newestOpen).stream()
                .filter(use -> use.hold().purpose().isOfLockStep())
                .forEach(use -> names.addAll(use.hold().names()));
        return names.isEmpty() ? List.of() : names.stream().distinct().toList();
    }

    /** Returns the locks of a transaction that runs on this thread, or waits for the exchange. Null if it has none. */
    public static @Nullable TransactionHolds ofTransaction(Exchange exchange) {
        TransactionHolds locks = TransactionHolds.ofThread();
        ExchangeWork work = locks == null ? ExchangeWork.find(exchange) : null;
        if (work != null && work.kept != null) {
            String caller = work.kept.exchangeId();
            boolean isAwaited = caller.equals(exchange.getExchangeId())
                    || (ExchangeCopyKinds.isAwaited(exchange)
                            && work.lineage(exchange).isAwaitedBy(caller));
            locks = isAwaited ? work.kept.locks() : null;
        }
        return locks == null || locks.isEmpty() ? null : locks;
    }

    /**
     * Lets the loss of a lock that the exchange holds now roll back the transaction of this thread. Of a batch, it
     * covers only the newest few; the others fail the next step. The transaction of an error handler is exempt, because
     * it may be all that saves the message.
     */
    public static void checkAtCommit(Exchange exchange) {
        if (SeenHolds.exist(exchange) && !HandlerSteps.isInHandler(exchange)) {
            of(exchange).forEach(lock -> lock.checkAtCommit(CurrentTransaction.current(exchange)));
        }
    }

    private static List<Hold> of(Exchange exchange) {
        return SeenHolds.seen(exchange, UseSet::newestOpen).stream()
                .filter(use ->
                        use.hold().purpose().isOfLockStep() && !use.hold().isLost() && !use.isGivenUp())
                .filter(use -> use.activity().isOwnedBy(exchange)
                        || use.hold().turns().waitsFor(ExchangeWork.lineageOf(exchange)))
                .map(Use::hold)
                .toList();
    }
}
