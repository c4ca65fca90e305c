// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.transaction;

import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * One pass through a transacted step. It stands in for a transaction whose manager reports nothing, so that a lock is
 * not released, nor a key marked, before the commit. Thread-safe.
 */
public final class TransactedScope {

    private static final ThreadLocal<@Nullable TransactedScope> INNERMOST = new ThreadLocal<>();

    private final WatchedTransaction transaction = new WatchedTransaction();
    private final @Nullable TransactedScope outer = innermost();
    private final Exchange exchange;
    private final boolean requiresNew;
    private volatile boolean hasRollbackMark;
    private volatile boolean hasLeft;

    private TransactedScope(Exchange exchange, boolean requiresNew) {
        this.exchange = exchange;
        this.requiresNew = requiresNew;
    }

    public static TransactedScope enter(Exchange exchange, boolean requiresNew) {
        TransactedScope scope = new TransactedScope(exchange, requiresNew);
        INNERMOST.set(scope);
        return scope;
    }

    /** Returns null if the calling thread is in no transacted step. */
    public static @Nullable TransactedScope innermost() {
        return open(INNERMOST.get());
    }

    private static @Nullable TransactedScope open(@Nullable TransactedScope from) {
        TransactedScope scope = from;
        while (scope != null && scope.hasLeft) {
            scope = scope.outer;
        }
        return scope;
    }

    WatchedTransaction transaction() {
        return transaction;
    }

    /**
     * Notes whether a step of the transaction has called markRollbackOnlyLast. Camel clears that mark before the
     * transacted step ends, so the rollback would look like a commit.
     */
    public void afterInnerStep(Exchange current) {
        if (current.isRollbackOnlyLast() && current.equals(exchange)) {
            hasRollbackMark = true;
        }
    }

    /** Whether markRollbackOnlyLast has rolled back the outermost transaction of the exchange. */
    public boolean isSilentRollback() {
        return hasRollbackMark && outer == null;
    }

    /**
     * Reports the end of the transacted step. A success counts as a commit only with {@code REQUIRES_NEW}. Otherwise
     * the step may have joined an outer transaction, which then decides.
     */
    public void leave(boolean failed) {
        hasLeft = true;
        if (innermost() == null) {
            INNERMOST.remove();
        }
        TransactedScope joined = open(outer);
        if (failed || hasRollbackMark) {
            transaction.end(WatchedTransaction.Result.ROLLED_BACK);
        } else if (requiresNew) {
            transaction.end(WatchedTransaction.Result.COMMITTED);
        } else if (joined != null) {
            transaction.join(joined.transaction);
        } else {
            transaction.end(WatchedTransaction.Result.PASSED);
        }
    }
}
