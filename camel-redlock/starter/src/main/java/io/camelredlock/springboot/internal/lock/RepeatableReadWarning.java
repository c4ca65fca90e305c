// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Warns of a method that takes its lock in a caller's transaction at REPEATABLE READ. The first read of that
 * transaction fixes what it sees, so the method may miss what the previous holder wrote. We cannot know whether the
 * caller has read, so a refusal would stop correct programs. Thread-safe.
 */
final class RepeatableReadWarning {

    private static final Logger LOG = LoggerFactory.getLogger(RepeatableReadWarning.class);

    private final Set<LockedMethod> warned = ConcurrentHashMap.newKeySet();

    /** The default isolation of each data source. It is cached, because asking a connection may take a round trip. */
    private final Map<Object, Integer> defaultIsolations = new ConcurrentHashMap<>();

    /** Looks at the caller before the lock, and returns the check for the moment when the method returns. */
    Runnable look(LockedMethod method, Redlock engine, LeaseRequest request) {
        if (method.permits() > 1
                || warned.contains(method)
                || !isCallerAtRepeatableRead()
                || engine.threadLocks().holds(request)) {
            return () -> {};
        }
        CallersTransaction transaction = CallersTransaction.watch();
        return () -> {
            if (!transaction.wasSuspended && warned.add(method)) {
                LOG.warn(
                        "{} has taken its lock inside the caller's transaction, whose isolation is REPEATABLE READ. If the caller has read"
                                + " anything before, the method sees the database as it was then, without what the previous holder wrote."
                                + " Call the method outside the transaction, give it @Transactional(propagation = REQUIRES_NEW), or give the"
                                + " caller @Transactional(isolation = READ_COMMITTED). This warning appears only once for each method.",
                        method);
            }
        };
    }

    private boolean isCallerAtRepeatableRead() {
        if (!LocksOfCall.isInTransaction() || TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            return false;
        }
        Integer declared = TransactionSynchronizationManager.getCurrentTransactionIsolationLevel();
        return ThreadDatabaseResources.openConnections().entrySet().stream()
                .mapToInt(open -> declared != null ? declared : defaultIsolation(open.getKey(), open.getValue()))
                .anyMatch(level -> level == Connection.TRANSACTION_REPEATABLE_READ);
    }

    private int defaultIsolation(Object source, Connection connection) {
        Integer level = defaultIsolations.get(source);
        if (level == null) {
            try {
                level = connection.getTransactionIsolation();
            } catch (SQLException | RuntimeException failure) {
                LOG.debug("The isolation of the caller's transaction could not be checked.", failure);
                level = Connection.TRANSACTION_NONE;
            }
            defaultIsolations.put(source, level);
        }
        return level;
    }

    /**
     * Notices when Spring suspends the caller's transaction. The method then has a transaction of its own, whether an
     * annotation or its body has begun that.
     */
    private static final class CallersTransaction implements TransactionSynchronization {

        private boolean wasSuspended;

        /**
         * In the outer class, this would load a type of spring-tx at the start, and an application may exclude that.
         */
        static CallersTransaction watch() {
            CallersTransaction transaction = new CallersTransaction();
            TransactionSynchronizationManager.registerSynchronization(transaction);
            return transaction;
        }

        @Override
        public void suspend() {
            wasSuspended = true;
        }
    }
}
