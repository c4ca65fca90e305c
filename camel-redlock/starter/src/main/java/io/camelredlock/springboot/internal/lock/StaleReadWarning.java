// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.spi.LeaseReport;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Warns of a method that has its lock, and yet works on data from before the lock. Thread-safe.
 *
 * <p>Such data comes from Hibernate's session, which returns an entity as it first loaded it, or from the snapshot of a
 * transaction at REPEATABLE READ. A call looks at both before it enters its lock, and judges when the method returns,
 * on the caller's thread. What was read under a lease that the call only re-enters is current.
 */
final class StaleReadWarning {

    private static final Logger LOG = LoggerFactory.getLogger(StaleReadWarning.class);

    /** This limit and the next one bound what the check costs a call. Beyond them, we would rather miss a warning. */
    private static final int MOST_ENTITIES = 256;

    private static final int MOST_LEASES = 100;

    private final Set<LockedMethod> warnedOfEntities = ConcurrentHashMap.newKeySet();
    private final Set<LockedMethod> warnedOfIsolation = ConcurrentHashMap.newKeySet();

    /** The default isolation of each data source. It is cached, because asking a connection may take a round trip. */
    private final Map<Object, Integer> defaultIsolations = new ConcurrentHashMap<>();

    /**
     * For each lease that a caller's transaction keeps, the entities that were loaded before it. A later call under
     * that lease may still change them.
     */
    private final Map<Lease, Set<Object>> loadsBefore = new ConcurrentHashMap<>();

    /** What a call has seen before its lock. */
    interface Look {

        /** Returns the check for the moment when the method returns. */
        Runnable entered(List<Lease> leases);
    }

    Look look(LockedMethod method, Redlock engine) {
        Look nothing = leases -> () -> {};
        if (method.permits() > 1 || engine.leases() > MOST_LEASES) {
            return nothing;
        }
        List<ThreadDatabaseResources.Entity> entities = warnedOfEntities.contains(method)
                ? List.of()
                : ThreadDatabaseResources.unprotectedEntities(MOST_ENTITIES);
        boolean isRepeatable = !warnedOfIsolation.contains(method) && isCallerAtRepeatableRead();
        if (entities.isEmpty() && !isRepeatable) {
            return nothing;
        }
        Set<Lease> held =
                engine.admin().leases().stream().map(LeaseReport::lease).collect(Collectors.toSet());
        return leases -> Collections.disjoint(held, leases)
                ? afterAcquisition(method, leases.get(0), entities, isRepeatable)
                : afterReentry(method, leases.get(0), entities);
    }

    private Runnable afterAcquisition(
            LockedMethod method, Lease lease, List<ThreadDatabaseResources.Entity> entities, boolean isRepeatable) {
        CallersTransaction transaction = new CallersTransaction(() -> loadsBefore.remove(lease));
        if (LocksOfCall.isInTransaction()) {
            transaction.register();
            loadsBefore.put(
                    lease,
                    entities.stream().map(ThreadDatabaseResources.Entity::load).collect(Collectors.toSet()));
        }
        return () -> {
            warnOfChanged(method, entities);
            if (isRepeatable && !transaction.wasSuspended) {
                warnOfIsolation(method);
            }
        };
    }

    private Runnable afterReentry(LockedMethod method, Lease lease, List<ThreadDatabaseResources.Entity> entities) {
        Set<Object> loads = loadsBefore.getOrDefault(lease, Set.of());
        List<ThreadDatabaseResources.Entity> older = entities.stream()
                .filter(entity -> loads.contains(entity.load()))
                .toList();
        return () -> warnOfChanged(method, older);
    }

    /**
     * Notices when Spring suspends the caller's transaction. The method then has a transaction of its own, whether an
     * annotation or its body has begun that.
     */
    private static final class CallersTransaction implements TransactionSynchronization {

        private final Runnable forget;
        private boolean wasSuspended;

        CallersTransaction(Runnable forget) {
            this.forget = forget;
        }

        /**
         * In the outer class, this call would load a type of spring-tx at the start, and an application may exclude
         * that jar.
         */
        void register() {
            TransactionSynchronizationManager.registerSynchronization(this);
        }

        @Override
        public void suspend() {
            wasSuspended = true;
        }

        @Override
        public void afterCompletion(int status) {
            forget.run();
        }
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

    private void warnOfChanged(LockedMethod method, List<ThreadDatabaseResources.Entity> entities) {
        List<String> changed = ThreadDatabaseResources.namesOfChanged(entities);
        if (!changed.isEmpty() && warnedOfEntities.add(method)) {
            LOG.warn(
                    "{} has changed an entity that was loaded before the lock: {}. Hibernate returns such an entity as it first loaded"
                            + " it, so the method can overwrite what the previous holder wrote. Load the entity only inside the method,"
                            + " and let the caller check with a query such as existsById. Or call EntityManager.refresh on it at the"
                            + " start of the method. This warning appears only once for each method.",
                    method,
                    String.join(", ", changed));
        }
    }

    private void warnOfIsolation(LockedMethod method) {
        if (warnedOfIsolation.add(method)) {
            LOG.warn(
                    "{} has taken its lock inside the caller's transaction, whose isolation is REPEATABLE READ. If the caller has read"
                            + " anything before, the method sees the database as it was then, without what the previous holder wrote."
                            + " Call the method outside the transaction, give it @Transactional(propagation = REQUIRES_NEW), or give the"
                            + " caller @Transactional(isolation = READ_COMMITTED). This warning appears only once for each method.",
                    method);
        }
    }
}
