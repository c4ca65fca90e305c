// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;

/** Loads Camel and camel-redlock anew, as if a release of Camel had renamed one private field. */
final class RenamedField extends ClassLoader {

    private final String owner;
    private final String field;

    RenamedField(String owner, String field) {
        super(RenamedField.class.getClassLoader());
        this.owner = owner;
        this.field = field;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("org.apache.camel.") && !name.startsWith("io.camelredlock.")) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known != null ? known : findClass(name);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] code = name.startsWith(owner) ? renamedIn(file.readAllBytes()) : file.readAllBytes();
            return defineClass(name, code, 0, code.length);
        } catch (IOException unreadable) {
            throw new ClassNotFoundException(name, unreadable);
        }
    }

    /** A class has each name once, in its constant pool, behind the tag 1 and a length of two bytes. */
    private byte[] renamedIn(byte[] code) {
        String head = "\1\0" + (char) field.length();
        return new String(code, ISO_8859_1)
                .replace(head + field, head + field.toUpperCase(Locale.ROOT))
                .getBytes(ISO_8859_1);
    }
}
