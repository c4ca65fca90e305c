// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reaches state for which Camel or Spring has no getter. List each field in src-docs/internals/hooks.md, and
 * in {@code reflect-config.json}, which native images read.
 */
public final class PrivateFields {

    private static final Logger LOG = LoggerFactory.getLogger(PrivateFields.class);

    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    /**
     * Caches the fields by class and name. A leader reads several fields of each route twice a second, and each search
     * would copy all fields of each class.
     */
    private static final ClassValue<Map<String, Field>> FOUND = new ClassValue<>() {
        @Override
        protected Map<String, Field> computeValue(Class<?> owner) {
            return new ConcurrentHashMap<>();
        }
    };

    private PrivateFields() {}

    /**
     * Refuses a release that lacks one of the fields. Call this as a route starts that would lose work without them, so
     * that no other application depends on them.
     *
     * @param user names what needs them, such as "route 'orders'"
     */
    public static void require(String user, Class<?> owner, String... names) {
        for (String name : names) {
            try {
                find(owner, name, Object.class);
            } catch (NoSuchFieldException | InaccessibleObjectException unreadable) {
                throw new IllegalStateException(
                        "camel-redlock needs the field " + name + " of " + owner.getName() + " for " + user
                                + ". Use a supported release of that library, and allow reflection on that class",
                        unreadable);
            }
        }
    }

    /** Returns null if the target lacks the field, as an application's own consumer or unit of work may. */
    public static @Nullable Object read(Object target, String name, Class<?> expected) {
        try {
            return find(target.getClass(), name, expected).get(target);
        } catch (ReflectiveOperationException | RuntimeException unreadable) {
            report(target.getClass(), name, unreadable);
            return null;
        }
    }

    /** Whether the class has a field that only some releases have. */
    public static boolean declares(Class<?> owner, String name, Class<?> expected) {
        return Stream.of(owner.getDeclaredFields())
                .anyMatch(field -> field.getName().equals(name) && expected.isAssignableFrom(field.getType()));
    }

    private static void report(Class<?> owner, String name, Exception cause) {
        if (REPORTED.add(owner.getName() + "." + name)) {
            LOG.warn(
                    "Cannot read the field {} of {}, so camel-redlock cannot guard what uses this class: {}",
                    name,
                    owner.getName(),
                    cause.toString());
        }
    }

    private static Field find(Class<?> owner, String name, Class<?> expected) throws NoSuchFieldException {
        Field known = FOUND.get(owner).get(name);
        if (known != null && expected.isAssignableFrom(known.getType())) {
            return known;
        }
        Field found = Stream.<Class<?>>iterate(owner, Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> field.getName().equals(name) && expected.isAssignableFrom(field.getType()))
                .findFirst()
                .orElseThrow(() -> new NoSuchFieldException(expected.getSimpleName() + " " + name));
        found.setAccessible(true);
        FOUND.get(owner).put(name, found);
        return found;
    }
}
