// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

/** Tells whether the application has one of our optional dependencies, before a class that uses it is loaded. */
public final class OptionalLibraries {

    private OptionalLibraries() {}

    public static boolean has(String className) {
        try {
            Class.forName(className, false, OptionalLibraries.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException | NoClassDefFoundError absent) {
            return false;
        }
    }
}
