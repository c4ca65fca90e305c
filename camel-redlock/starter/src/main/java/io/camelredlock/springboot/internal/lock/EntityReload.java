// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import io.camelredlock.component.internal.exchange.transaction.SpringTransactions;
import io.camelredlock.component.internal.exchange.transaction.WatchedTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.FlushMode;
import org.hibernate.LockMode;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.CascadingActions;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.OptimisticLockingFailureException;

/**
 * Brings the entities that a method's arguments name up to date, once it has its lock. Hibernate would return them as
 * the caller loaded them, and the method would overwrite what the previous holder wrote.
 *
 * <p>Each such entity costs a query for its row. Only if that differs from what the session has loaded does the entity
 * get a refresh, which replaces its collections and drops its unsaved changes. So an outdated entity that the caller
 * has changed fails the call instead. An entity with a version is left alone: its flush reports the conflict, and the
 * application may rely on that.
 */
record EntityReload(SessionImplementor session, LockedMethod method) {

    /** Returns the {@linkplain LoadedEntity#load loads} that it has compared with their rows. */
    List<Object> run(@Nullable Object[] arguments) {
        List<Object> compared = new ArrayList<>();
        List<Object> outdated = new ArrayList<>();
        for (Object entity : ArgumentEntities.in(session, arguments)) {
            EntityEntry entry = context().getEntry(entity);
            if (entry != null && EntityChangeDetector.canOverwrite(entity, entry)) {
                compared.add(entry);
                if (new RowComparison(session, entry).differs() && mayRefresh(entity, entry)) {
                    outdated.add(entity);
                }
            }
        }
        outdated.stream().filter(this::cascades).findFirst().ifPresent(this::saveOtherChanges);
        if (!outdated.isEmpty()) {
            refresh(outdated);
        }
        return compared;
    }

    /** The application may still have a collection that the refresh replaces, and nobody would save its changes. */
    private void refresh(List<Object> outdated) {
        List<PersistentCollection<?>> replaced = new ArrayList<>();
        context().forEachCollectionEntry((collection, _) -> replaced.add(collection), false);
        outdated.forEach(session::refresh);
        replaced.removeIf(collection -> context().getCollectionEntry(collection) != null);
        WatchedTransaction transaction = SpringTransactions.current();
        if (transaction != null && !transaction.readOnly) {
            transaction.beforeCommit(() -> replaced.forEach(this::refuseChange));
        }
    }

    private void refuseChange(PersistentCollection<?> replaced) {
        if (replaced.isDirty()) {
            throw new OptimisticLockingFailureException(method + " has reloaded an entity whose row had changed, so a"
                    + " change to the former collection " + replaced.getRole() + " would be lost. Take the collection"
                    + " from its entity inside the method, or after the call.");
        }
    }

    /**
     * Throws if the caller has changed the entity. If the transaction has written or locked the row, though, the
     * difference is its own work, such as a value that a trigger has set.
     */
    private boolean mayRefresh(Object entity, EntityEntry entry) {
        if (!hasUnsavedChanges(entity, entry)) {
            return true;
        }
        if (entry.getLockMode().greaterThan(LockMode.READ)) {
            return false;
        }
        throw conflict(entity, "it");
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean hasUnsavedChanges(Object entity, EntityEntry entry) {
        Type[] types = entry.getPersister().getPropertyTypes();
        Object[] loaded = entry.getLoadedState();
        Object[] values = entry.getPersister().getValues(entity);
        List<PersistentCollection<?>> changed = new ArrayList<>();
        context()
                .forEachCollectionEntry(
                        (collection, known) -> {
                            if (collection.getOwner() == entity && isChanged(collection, known.getLoadedPersister())) {
                                changed.add(collection);
                            }
                        },
                        false);
        return !changed.isEmpty()
                || !EntityChangeDetector.differences(types, loaded, values).isEmpty()
                || IntStream.range(0, types.length)
                        .anyMatch(i -> loaded[i] instanceof PersistentCollection<?> && values[i] != loaded[i]);
    }

    private static boolean isChanged(PersistentCollection<?> collection, @Nullable CollectionPersister type) {
        return collection.isDirty()
                || (type != null && collection.wasInitialized() && !collection.equalsSnapshot(type));
    }

    private boolean cascades(Object entity) {
        return Stream.of(typeOf(entity).getPropertyCascadeStyles())
                .anyMatch(style -> style.doCascade(CascadingActions.REFRESH));
    }

    /** A refresh that cascades would also drop the unsaved changes of other entities. */
    private void saveOtherChanges(Object outdated) {
        if (session.isTransactionInProgress() && session.getHibernateFlushMode() != FlushMode.MANUAL) {
            session.flush();
        } else if (session.isDirty()) {
            throw conflict(outdated, "an entity to which the reload may cascade");
        }
    }

    private RuntimeException conflict(Object entity, String changed) {
        return new OptimisticLockingFailureException(
                method + " cannot reload " + typeOf(entity).getEntityName()
                        + ", whose row has changed since it was loaded, because the caller has changed " + changed
                        + ". Make that change inside the method.");
    }

    private EntityPersister typeOf(Object entity) {
        return context().getEntry(entity).getPersister();
    }

    private PersistenceContext context() {
        return session.getPersistenceContextInternal();
    }
}
