// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.monitor;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes users' text so that it cannot begin a line in a log or a tag in a page. The escapes are those of JSON. */
public final class SafeText {

    private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}<>]");

    private SafeText() {}

    /** The name in double quotes. An operator can paste it into the JSON of a request. */
    public static String quoted(String name) {
        return '"' + line(name.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
    }

    /** Escapes control characters, invisible characters and angle brackets. */
    public static String line(Object text) {
        return UNSAFE.matcher(text.toString()).replaceAll(found -> Matcher.quoteReplacement(escaped(found.group())));
    }

    private static String escaped(String character) {
        StringBuilder escapes = new StringBuilder();
        character
                .chars()
                .forEach(unit -> escapes.append(unit == '\n' ? "\\n" : String.format(Locale.ROOT, "\\u%04x", unit)));
        return escapes.toString();
    }
}
