// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.metamodel.MappingMetamodel;
import org.hibernate.proxy.HibernateProxy;
import org.hibernate.proxy.LazyInitializer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entities of a session that a call names: an argument is the entity or its id, or a collection of such. It
 * looks them up by key, so a large session costs no more than a small one. It loads nothing.
 */
final class ArgumentEntities {

    private ArgumentEntities() {}

    /** An id names the entity of every type that has it, because an argument does not say which type it means. */
    static List<Object> in(SessionImplementor session, @Nullable Object[] arguments) {
        PersistenceContext context = session.getPersistenceContextInternal();
        if (context.getNumberOfManagedEntities() == 0) {
            return List.of();
        }
        List<Object> values = Stream.of(arguments)
                .flatMap(argument -> argument instanceof Collection<?> several && Hibernate.isInitialized(several)
                        ? several.stream().map(Object.class::cast)
                        : Stream.ofNullable(argument))
                .filter(Objects::nonNull)
                .toList();
        MappingMetamodel types = session.getFactory().getMappingMetamodel();
        Set<EntityKey> keys = new LinkedHashSet<>();
        for (Object value : values) {
            LazyInitializer proxy = HibernateProxy.extractLazyInitializer(value);
            if (proxy != null && session.equals(proxy.getSession())) {
                keys.add(session.generateEntityKey(
                        proxy.getInternalIdentifier(), types.getEntityDescriptor(proxy.getEntityName())));
            } else if (context.isEntryFor(value) && context.getEntry(value).isExistsInDatabase()) {
                keys.add(context.getEntry(value).getEntityKey());
            }
        }
        Map<Class<?>, List<Object>> byClass = values.stream().collect(Collectors.groupingBy(Object::getClass));
        types.forEachEntityDescriptor(
                type -> byClass.getOrDefault(type.getIdentifierType().getReturnedClass(), List.of())
                        .forEach(id -> keys.add(session.generateEntityKey(id, type))));
        return keys.stream().map(context::getEntity).filter(Objects::nonNull).toList();
    }
}
