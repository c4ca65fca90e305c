// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

/**
 * Gives each lock one name, whichever way it is taken. Camel trims some URIs and not others, so an id from a CHAR
 * column or a line with a carriage return would otherwise name two locks. Stateless.
 */
public final class LockNames {

    private LockNames() {}

    /** Drops the white space at the end, and the control characters that {@link String#trim} takes for it. */
    public static String of(String given) {
        int end = given.length();
        while (end > 0 && (given.charAt(end - 1) <= ' ' || Character.isWhitespace(given.charAt(end - 1)))) {
            end--;
        }
        return given.substring(0, end);
    }
}
