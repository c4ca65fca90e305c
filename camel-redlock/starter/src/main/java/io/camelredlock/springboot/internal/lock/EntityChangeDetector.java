// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import java.util.BitSet;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.hibernate.Hibernate;
import org.hibernate.LockMode;
import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.Status;
import org.hibernate.type.EmbeddedComponentType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether the application changes a Hibernate entity from now on. {@link StaleReadWarning} asks, because a change
 * to an entity that was loaded before the lock can overwrite another holder's update. It only reads, and loads nothing.
 *
 * <p>Hibernate keeps an entry for each entity, with the state that it last read or wrote. A flush gives the entry a new
 * array for that state, and a refresh gives the entity a new entry. So the old entry and its old array are all the
 * memory that we need.
 */
final class EntityChangeDetector implements LoadedEntity {

    private static final int NOT_LOADED = -1;

    private final PersistenceContext context;
    private final Object entity;
    private final EntityEntry entry;
    private final Object[] loaded;
    private final BitSet changedEarlier;
    private final int[] sizes;

    private EntityChangeDetector(PersistenceContext context, Object entity, EntityEntry entry) {
        this.context = context;
        this.entity = entity;
        this.entry = entry;
        this.loaded = entry.getLoadedState();
        Object[] values = entry.getPersister().getValues(entity);
        this.changedEarlier = differences(values);
        this.sizes = new int[values.length];
        for (int i = 0; i < values.length; i++) {
            sizes[i] = size(values[i]);
        }
    }

    /**
     * Empty for an entity that is uninitialised, new or read-only, that has a version, or whose row the transaction has
     * locked.
     */
    static Optional<LoadedEntity> ifUnprotected(PersistenceContext context, @Nullable Object entity) {
        EntityEntry entry = entity == null ? null : context.getEntry(entity);
        return entity != null
                        && entry != null
                        && canOverwrite(entity, entry)
                        && !entry.getLockMode().greaterThan(LockMode.READ)
                ? Optional.of(new EntityChangeDetector(context, entity, entry))
                : Optional.empty();
    }

    /** Whether the entity has been loaded, and its flush would replace a newer row without a sign. */
    static boolean canOverwrite(Object entity, EntityEntry entry) {
        return entry.getStatus() == Status.MANAGED
                && entry.getLoadedState() != null
                && entry.isExistsInDatabase()
                && Hibernate.isInitialized(entity)
                && !entry.getPersister().isVersioned()
                && !entry.getPersister().optimisticLockStyle().isAllOrDirty();
    }

    @Override
    public String name() {
        return entry.getPersister().getEntityName();
    }

    @Override
    public Object load() {
        return entry;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean hasChangedColumn() {
        Object[] written = entry.getLoadedState();
        if (written != null && written != loaded) {
            // If the caller's own changes caused the flush, callbacks such as @PreUpdate may have made the others.
            return changedEarlier.isEmpty() && !differences(written).isEmpty();
        }
        if (!entry.equals(context.getEntry(entity))) {
            return false;
        }
        BitSet changed = differences(entry.getPersister().getValues(entity));
        changed.andNot(changedEarlier);
        return !changed.isEmpty();
    }

    @Override
    public boolean hasChangedCollection() {
        if (!entry.equals(context.getEntry(entity))) {
            return false;
        }
        Object[] values = entry.getPersister().getValues(entity);
        return IntStream.range(0, sizes.length).anyMatch(i -> sizes[i] != NOT_LOADED && sizes[i] != size(values[i]));
    }

    private BitSet differences(Object[] values) {
        return differences(entry.getPersister().getPropertyTypes(), loaded, values);
    }

    /**
     * Returns the changed properties, without collections. Hibernate's own search for them may query the database, or
     * refuse a reference to an unsaved entity.
     */
    @SuppressWarnings("ReferenceEquality")
    static BitSet differences(Type[] types, Object[] loaded, Object[] values) {
        BitSet differences = new BitSet();
        for (int i = 0; i < values.length; i++) {
            if (values[i] != loaded[i]
                    && !LazyPropertyInitializer.UNFETCHED_PROPERTY.equals(values[i])
                    && !LazyPropertyInitializer.UNFETCHED_PROPERTY.equals(loaded[i])
                    && !types[i].isCollectionType()
                    && !(types[i] instanceof EmbeddedComponentType) // Hibernate makes one up for an @IdClass.
                    && !types[i].isSame(loaded[i], values[i])) {
                differences.set(i);
            }
        }
        return differences;
    }

    private static int size(@Nullable Object value) {
        if (value instanceof Collection<?> collection && Hibernate.isInitialized(value)) {
            return collection.size();
        }
        return value instanceof Map<?, ?> map && Hibernate.isInitialized(value) ? map.size() : NOT_LOADED;
    }
}
