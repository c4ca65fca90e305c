// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import io.camelredlock.core.spi.ThreadLocks;
import java.util.function.Consumer;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Tells an engine without Camel about Spring's transactions, so that {@code use}, {@code lock} and {@code Once.run} end
 * with them. Stateless.
 */
final class SpringTransactionHost implements ThreadLocks.Host {

    private static final boolean HAS_TRANSACTIONS = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronizationManager",
            SpringTransactionHost.class.getClassLoader());

    @Override
    public boolean isInTransaction() {
        return HAS_TRANSACTIONS
                && LocksOfCall.isInTransaction()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
    }

    @Override
    public boolean joinTransaction(Runnable beforeCommit, Consumer<Boolean> atEnd) {
        return isInTransaction() && new Participant(beforeCommit, atEnd).register();
    }

    /** The JVM loads this class only if the application has spring-tx. */
    private static final class Participant implements TransactionSynchronization {

        private final Runnable check;
        private final Consumer<Boolean> atEnd;
        private boolean hasEnded;

        Participant(Runnable check, Consumer<Boolean> atEnd) {
            this.check = check;
            this.atEnd = atEnd;
        }

        boolean register() {
            TransactionSynchronizationManager.registerSynchronization(this);
            return true;
        }

        /** Ends before the application's listeners, which may wait for another thread that needs the lock. */
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            check.run();
            ThreadDatabaseResources.afterFlush(() -> {
                if (!hasEnded) { // A session of another transaction manager commits later, without this lease.
                    check.run();
                }
            });
        }

        @Override
        public void afterCompletion(int status) {
            hasEnded = true;
            atEnd.accept(status == STATUS_COMMITTED);
        }
    }
}
