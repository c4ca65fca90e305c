// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Escapes the text of users and servers, so that none can forge a log line or control a terminal. Stateless. */
public final class LogEscaping {

    private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private LogEscaping() {}

    /** Replaces control characters, line separators and invisible formatting by the escapes of JSON. */
    public static String of(Object text) {
        return UNSAFE.matcher(text.toString()).replaceAll(found -> Matcher.quoteReplacement(escaped(found.group())));
    }

    private static String escaped(String character) {
        return character
                .chars()
                .mapToObj(unit -> unit == '\n' ? "\\n" : String.format(Locale.ROOT, "\\u%04x", unit))
                .collect(Collectors.joining());
    }
}
