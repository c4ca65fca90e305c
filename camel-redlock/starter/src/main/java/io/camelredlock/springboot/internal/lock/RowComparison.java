// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.hibernate.CacheMode;
import org.hibernate.FlushMode;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.ComponentType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether the row of an entity differs from what a session has loaded. It loads a copy in a second session on the
 * same connection, because Hibernate's own snapshot of a row lacks embeddables and composite keys.
 */
record RowComparison(SessionImplementor session, EntityEntry entry) {

    private record Value(Type type, @Nullable Object content) {}

    /**
     * A value that also differs between two copies has no {@code equals}, as with a LOB, and so proves nothing. A
     * deleted row does not count either, because a write to it fails.
     */
    boolean differs() {
        List<Value> loaded = valuesOf(entry.getLoadedState());
        List<Value> row = read();
        int[] changed = IntStream.range(0, row.size())
                .filter(i -> differ(loaded.get(i), row.get(i)))
                .filter(i -> !isRounded(loaded.get(i).content(), row.get(i).content()))
                .toArray();
        List<Value> again = changed.length == 0 ? List.of() : read();
        return !again.isEmpty() && IntStream.of(changed).anyMatch(i -> !differ(row.get(i), again.get(i)));
    }

    private boolean differ(Value first, Value second) {
        return !LazyPropertyInitializer.UNFETCHED_PROPERTY.equals(first.content())
                && !LazyPropertyInitializer.UNFETCHED_PROPERTY.equals(second.content())
                && !first.type().isEqual(first.content(), second.content(), session.getFactory());
    }

    /**
     * Whether the stored value is the written one with fewer digits. A session keeps what it has written, such as the
     * nanoseconds of {@code Instant.now()}, which few databases store.
     */
    private static boolean isRounded(@Nullable Object written, @Nullable Object stored) {
        if (written instanceof BigDecimal exact && stored instanceof BigDecimal number) {
            return exact.scale() > number.scale()
                    && exact.subtract(number).abs().compareTo(number.ulp()) < 0;
        }
        if (written instanceof Temporal exact
                && stored instanceof Temporal time
                && time.isSupported(ChronoField.NANO_OF_SECOND)) {
            // Columns keep seconds, milliseconds or microseconds.
            int nanos = time.get(ChronoField.NANO_OF_SECOND);
            return IntStream.of(1_000_000_000, 1_000_000, 1_000)
                    .filter(unit -> nanos % unit == 0)
                    .anyMatch(unit -> Duration.between(exact, time).abs().compareTo(Duration.ofNanos(unit)) < 0);
        }
        return false;
    }

    /** Empty if the row is gone, or belongs to an entity of another subclass now. */
    private List<Value> read() {
        try (Session second = session.sessionWithOptions()
                .connection()
                .flushMode(FlushMode.MANUAL)
                .openSession()) {
            second.setCacheMode(CacheMode.IGNORE);
            second.setDefaultReadOnly(false); // Hibernate keeps no state of a read-only entity.
            Object copy = Hibernate.unproxy(second.find(entry.getPersister().getEntityName(), entry.getId()));
            EntityEntry ofCopy = copy == null
                    ? null
                    : second.unwrap(SessionImplementor.class)
                            .getPersistenceContextInternal()
                            .getEntry(copy);
            return ofCopy != null && ofCopy.getPersister().equals(entry.getPersister())
                    ? valuesOf(ofCopy.getLoadedState())
                    : List.of();
        }
    }

    /** Lists what an update of the row would write, with the parts of each embeddable in its place. */
    private List<Value> valuesOf(Object[] state) {
        EntityPersister persister = entry.getPersister();
        List<Value> values = new ArrayList<>();
        for (int i = 0; i < state.length; i++) {
            if (persister.getPropertyUpdateability()[i]) {
                add(persister.getPropertyTypes()[i], state[i], values);
            }
        }
        return values;
    }

    private static void add(Type type, @Nullable Object content, List<Value> values) {
        if (type instanceof ComponentType embeddable) {
            Type[] parts = embeddable.getSubtypes();
            boolean isAbsent = content == null || LazyPropertyInitializer.UNFETCHED_PROPERTY.equals(content);
            for (int i = 0; i < parts.length; i++) {
                add(parts[i], isAbsent ? content : embeddable.getPropertyValue(content, i), values);
            }
        } else if (!type.isCollectionType()) {
            values.add(new Value(type, content));
        }
    }
}
