// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.transaction;

import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.CamelContext;
import org.jspecify.annotations.Nullable;

/**
 * Asks the JTA managers in Camel's registry, where Quarkus has one, for the transaction of the calling thread, so that
 * locks, keys and ticks can wait for its real commit. The JVM loads this class only if the application has the JTA API.
 * Thread-safe.
 */
final class JtaTransactions {

    private final List<TransactionManager> managers;
    private final Map<jakarta.transaction.Transaction, WatchedTransaction> watched = new ConcurrentHashMap<>();

    private JtaTransactions(CamelContext context) {
        managers = List.copyOf(context.getRegistry().findByType(TransactionManager.class));
    }

    static JtaTransactions of(CamelContext context) {
        JtaTransactions known = context.getCamelContextExtension().getContextPlugin(JtaTransactions.class);
        if (known == null) {
            known = new JtaTransactions(context);
            context.getCamelContextExtension().addContextPlugin(JtaTransactions.class, known);
        }
        return known;
    }

    boolean isOpen() {
        return ofThread() != null;
    }

    @Nullable
    WatchedTransaction current() {
        jakarta.transaction.Transaction jta = ofThread();
        if (jta == null) {
            return null;
        }
        WatchedTransaction known = watched.get(jta);
        return known != null ? known : watch(jta);
    }

    /**
     * Returns the open transaction of this thread, or null. A committed one does not count: it stays on its thread
     * while its listeners run, but no longer takes work.
     */
    private jakarta.transaction.@Nullable Transaction ofThread() {
        try {
            for (TransactionManager manager : managers) {
                int status = manager.getStatus();
                if (status != Status.STATUS_NO_TRANSACTION && status != Status.STATUS_COMMITTED) {
                    return manager.getTransaction();
                }
            }
            return null;
        } catch (SystemException broken) {
            throw new IllegalStateException(
                    "the JTA transaction manager cannot tell whether this thread is in a transaction: see its log",
                    broken);
        }
    }

    /** Has JTA report the end of the transaction. One that refuses the registration counts as rolled back. */
    private WatchedTransaction watch(jakarta.transaction.Transaction jta) {
        WatchedTransaction transaction = new WatchedTransaction();
        Synchronization reporter = new Synchronization() {
            @Override
            public void beforeCompletion() {
                transaction.runChecks();
            }

            @Override
            public void afterCompletion(int status) {
                watched.remove(jta);
                transaction.end(
                        status == Status.STATUS_COMMITTED
                                ? WatchedTransaction.Result.COMMITTED
                                : WatchedTransaction.Result.ROLLED_BACK);
            }
        };
        watched.put(jta, transaction);
        try {
            jta.registerSynchronization(reporter);
        } catch (RollbackException | SystemException | IllegalStateException doomed) {
            reporter.afterCompletion(Status.STATUS_ROLLEDBACK);
        }
        return transaction;
    }
}
