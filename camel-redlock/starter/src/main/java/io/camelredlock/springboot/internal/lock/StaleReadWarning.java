// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import io.camelredlock.component.internal.exchange.transaction.SpringTransactions;
import io.camelredlock.component.internal.exchange.transaction.WatchedTransaction;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.integration.LeaseReport;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of a method that has its lock, and yet changes an entity from before the lock. Thread-safe.
 *
 * <p>Hibernate's session returns an entity as it first loaded it. A call looks at the session before it enters its
 * lock, and judges when the method returns, on the caller's thread. What was read under a lease that the call only
 * re-enters is current, and so is a row that {@link EntityReload} has compared.
 */
final class StaleReadWarning {

    private static final Logger LOG = LoggerFactory.getLogger(StaleReadWarning.class);

    /** This limit and the next one bound what the check costs a call. Beyond them, we would rather miss a warning. */
    private static final int MOST_ENTITIES = 256;

    private static final int MOST_LEASES = 100;

    private final Set<LockedMethod> warnedOfEntities = ConcurrentHashMap.newKeySet();

    /**
     * For each lease that a caller's transaction keeps, the entities that were loaded before it. A later call under
     * that lease may still change them.
     */
    private final Map<Lease, Set<Object>> loadsBefore = new ConcurrentHashMap<>();

    /** The entities that a call has seen before its lock. */
    interface Look {

        /** Returns the check for the moment when the method returns. It takes the loads whose rows were compared. */
        Consumer<Set<Object>> entered(List<Lease> leases);
    }

    Look look(LockedMethod method, Redlock engine) {
        Look nothing = _ -> _ -> {};
        if (method.permits() > 1 || engine.leases() > MOST_LEASES) {
            return nothing;
        }
        List<LoadedEntity> entities = warnedOfEntities.contains(method)
                ? List.of()
                : ThreadDatabaseResources.unprotectedEntities(MOST_ENTITIES);
        if (entities.isEmpty()) {
            return nothing;
        }
        Set<Lease> held =
                engine.admin().leases().stream().map(LeaseReport::lease).collect(Collectors.toSet());
        return leases -> Collections.disjoint(held, leases)
                ? afterAcquisition(method, leases.getFirst(), entities)
                : afterReentry(method, leases.getFirst(), entities);
    }

    private Consumer<Set<Object>> afterAcquisition(LockedMethod method, Lease lease, List<LoadedEntity> entities) {
        WatchedTransaction transaction = SpringTransactions.current();
        if (transaction != null) {
            loadsBefore.put(lease, entities.stream().map(LoadedEntity::load).collect(Collectors.toSet()));
            transaction.whenLocksEnd(() -> loadsBefore.remove(lease));
        }
        return compared -> warnOfChanged(method, entities, compared);
    }

    private Consumer<Set<Object>> afterReentry(LockedMethod method, Lease lease, List<LoadedEntity> entities) {
        Set<Object> loads = loadsBefore.getOrDefault(lease, Set.of());
        List<LoadedEntity> older = entities.stream()
                .filter(entity -> loads.contains(entity.load()))
                .toList();
        return compared -> warnOfChanged(method, older, compared);
    }

    private void warnOfChanged(LockedMethod method, List<LoadedEntity> entities, Set<Object> compared) {
        List<String> changed = ThreadDatabaseResources.namesOfChanged(entities, compared);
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
}
