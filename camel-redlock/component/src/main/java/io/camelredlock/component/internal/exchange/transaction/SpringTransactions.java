// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.transaction;

import io.camelredlock.component.internal.support.camel.OptionalLibraries;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Asks Spring for the transaction of the calling thread, so that locks, keys and ticks can wait for its real commit.
 * Steps, Java calls and {@code @WithLock} all join it here. The JVM loads this class only if the application has
 * spring-tx.
 */
public final class SpringTransactions {

    private static final boolean HAS_HIBERNATE = OptionalLibraries.has("org.hibernate.engine.spi.SessionImplementor")
            && OptionalLibraries.has("org.springframework.orm.jpa.EntityManagerHolder");

    private static final ThreadLocal<@Nullable Reporter> CURRENT = new ThreadLocal<>();

    private SpringTransactions() {}

    /**
     * Whether the thread has a transaction or a bound resource. A resource counts, because by default a JMS transaction
     * shows only in the session that Spring has bound to the thread.
     */
    static boolean isOpen() {
        return TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.getResourceMap().isEmpty();
    }

    static boolean isActive() {
        return TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.isActualTransactionActive();
    }

    static boolean isReadOnly() {
        return TransactionSynchronizationManager.isCurrentTransactionReadOnly();
    }

    /** While Spring calls afterCommit, only the stack shows that the commit is over. */
    static boolean isInAfterCommit() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("afterCommit")));
    }

    /** Returns the transaction of this thread, or null if it has none whose end Spring will report. */
    public static @Nullable WatchedTransaction current() {
        Reporter reporter = reporter();
        return reporter == null ? null : reporter.transaction;
    }

    /**
     * Has this thread's transaction also run its checks after the callbacks that the application has registered so far.
     */
    public static void checkLast() {
        Reporter reporter = reporter();
        if (reporter != null) {
            reporter.checkLast();
        }
    }

    private static @Nullable Reporter reporter() {
        if (!isActive()) {
            return null;
        }
        Reporter reporter = CURRENT.get();
        if (reporter == null || reporter.transaction.hasEnded()) {
            reporter = new Reporter();
            reporter.transaction.readOnly = isReadOnly();
            TransactionSynchronizationManager.registerSynchronization(reporter);
            TransactionSynchronizationManager.registerSynchronization(new LastCheck(reporter.transaction));
            CURRENT.set(reporter);
        }
        return reporter;
    }

    static boolean areReportedBy(@Nullable Object manager) {
        return manager instanceof AbstractPlatformTransactionManager spring
                && spring.getTransactionSynchronization() != AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER;
    }

    /**
     * Runs the checks of a transaction with the default order, and so after the callbacks that have an order. Spring
     * cannot move a callback, so a later one may replace this.
     */
    private static final class LastCheck implements TransactionSynchronization {

        private final WatchedTransaction transaction;
        private boolean isReplaced;

        LastCheck(WatchedTransaction transaction) {
            this.transaction = transaction;
        }

        /**
         * JPA sends its writes after Spring's callbacks, so Hibernate checks once more. A flush here would overtake
         * them.
         */
        @Override
        public void beforeCommit(boolean readOnly) {
            if (!isReplaced) {
                transaction.runChecks();
                if (HAS_HIBERNATE) {
                    HibernateFlush.checkAfter(transaction::runChecks);
                }
            }
        }
    }

    /** Passes Spring's callbacks on to one transaction. */
    private static final class Reporter implements TransactionSynchronization {

        private final WatchedTransaction transaction = new WatchedTransaction();
        private final IdentityHashMap<Object, Integer> savepoints = new IdentityHashMap<>(2);
        private @Nullable LastCheck laterCheck;

        /** The first check stays, because Spring never calls one that is registered within beforeCommit. */
        void checkLast() {
            if (laterCheck != null) {
                laterCheck.isReplaced = true;
            }
            laterCheck = new LastCheck(transaction);
            TransactionSynchronizationManager.registerSynchronization(laterCheck);
        }

        /** Runs before the application's listeners, which may wait for another thread that needs a lock. */
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void suspend() {
            if (equals(CURRENT.get())) {
                CURRENT.remove();
            }
        }

        @Override
        public void resume() {
            CURRENT.set(this);
        }

        @Override
        public void savepoint(Object savepoint) {
            savepoints.put(savepoint, transaction.savepoint());
        }

        /**
         * Undoes the work that began after the savepoint. An unknown savepoint is older than all watchers, so it undoes
         * them all.
         */
        @Override
        public void savepointRollback(Object savepoint) {
            transaction.rollBackTo(savepoints.getOrDefault(savepoint, 0));
        }

        /**
         * Takes the transaction off this thread. Within a JTA transaction, Spring leaves the thread long before it
         * reports the result.
         */
        @Override
        public void beforeCompletion() {
            suspend();
        }

        @Override
        public void afterCompletion(int status) {
            suspend();
            transaction.end(
                    status == STATUS_COMMITTED
                            ? WatchedTransaction.Result.COMMITTED
                            : WatchedTransaction.Result.ROLLED_BACK);
        }
    }
}
