// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads state for which Camel has no getter. List each field in {@code reflect-config.json}, for native images.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
final class PrivateFields {

    /** The value of a field that is missing or inaccessible. */
    static final Object UNKNOWN = new Object();

    private static final Logger LOG = LoggerFactory.getLogger(PrivateFields.class);

    private PrivateFields() {}

    static @Nullable Object read(Object target, String declaringClass, String name) {
        Class<?> type = target.getClass();
        while (type != null && !type.getName().equals(declaringClass)) {
            type = type.getSuperclass();
        }
        if (type == null) {
            return UNKNOWN;
        }
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(target);
        } catch (ReflectiveOperationException | RuntimeException unreadable) {
            LOG.debug("Cannot read the field {} of {}", name, target, unreadable);
            return UNKNOWN;
        }
    }
}
