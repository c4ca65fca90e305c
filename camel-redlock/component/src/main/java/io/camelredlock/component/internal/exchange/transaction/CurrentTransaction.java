// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.transaction;

import io.camelredlock.component.internal.support.camel.OptionalLibraries;
import java.util.function.Consumer;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * Defines "in a transaction" for locks, permits, keys and ticks. Their steps must then stay on the thread, and their
 * release or mark may have to wait for the commit. A transaction belongs to a thread and not to an exchange, whoever
 * began it: the parts of a split are in it, and a copy behind {@code seda:} is not. So call these methods on the thread
 * of the exchange.
 *
 * <p>Spring and JTA report the real commit, even of a transaction that began outside Camel. Spring's JMS transaction
 * manager by default reports nothing, and a JTA manager outside Camel's registry cannot be asked. For these, the end of
 * each transacted step stands in, and for keys and ticks also {@link JmsMessageTransaction}.
 */
public final class CurrentTransaction {

    private static final boolean HAS_SPRING =
            OptionalLibraries.has("org.springframework.transaction.support.TransactionSynchronizationManager");
    private static final boolean HAS_JTA = OptionalLibraries.has("jakarta.transaction.TransactionManager");

    private CurrentTransaction() {}

    /** Whether a transaction is open on this thread. The exchange would leave it if it continued on another thread. */
    public static boolean isOpen(Exchange exchange) {
        return exchange.isTransacted()
                || TransactedScope.innermost() != null
                || (HAS_SPRING && SpringTransactions.isOpen())
                || (HAS_JTA && JtaTransactions.of(exchange.getContext()).isOpen());
    }

    /**
     * Whether this thread is in a transaction that is not read-only. A context that has not started may lack its JTA
     * manager.
     */
    public static boolean isWritable(CamelContext context) {
        if (HAS_SPRING && SpringTransactions.isActive()) {
            return !SpringTransactions.isReadOnly();
        }
        return HAS_JTA && context.isStarted() && JtaTransactions.of(context).isOpen();
    }

    /** Whether such a transaction has yet to commit. It guesses, so only a warning may depend on it. */
    public static boolean mayWrite(CamelContext context) {
        return isWritable(context) && !(HAS_SPRING && SpringTransactions.isInAfterCommit());
    }

    /** Returns the open transaction. Null if there is none, or if nothing will report its end. */
    public static @Nullable WatchedTransaction current(Exchange exchange) {
        WatchedTransaction reported = HAS_SPRING ? SpringTransactions.current() : null;
        if (reported == null && HAS_JTA) {
            reported = JtaTransactions.of(exchange.getContext()).current();
        }
        TransactedScope scope = TransactedScope.innermost();
        return reported != null || scope == null ? reported : scope.transaction();
    }

    /**
     * Tells the watcher how the current transaction ends. A transacted step within it may belong to another manager, so
     * the watcher also hears if that step rolls back. It must heed only the first result that it gets.
     */
    public static void watch(WatchedTransaction current, Consumer<WatchedTransaction.Result> watcher) {
        current.watch(watcher);
        TransactedScope scope = TransactedScope.innermost();
        if (scope != null && !current.equals(scope.transaction())) {
            scope.transaction().watch(result -> {
                if (result == WatchedTransaction.Result.ROLLED_BACK) {
                    watcher.accept(result);
                }
            });
        }
    }

    /** Whether the transactions of a consumer with this transaction manager are seen, although no step begins them. */
    public static boolean areReportedBy(@Nullable Object manager) {
        return HAS_SPRING && SpringTransactions.areReportedBy(manager);
    }
}
