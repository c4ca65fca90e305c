// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import io.camelredlock.core.Takeover;
import java.util.List;
import java.util.Locale;

/** Converts the text of an option to its type. Every option of type {@code long} is a duration in milliseconds. */
public final class OptionValues {

    private OptionValues() {}

    public static boolean isDuration(Class<?> type) {
        return type == long.class || type == Long.class;
    }

    public static boolean canParse(Class<?> type) {
        return type.isPrimitive() || type.isEnum() || isDuration(type);
    }

    /** Parses the text of an option whose type {@link #canParse} accepts. */
    public static Object parse(String option, String text, Class<?> type) {
        if (isDuration(type)) {
            return Durations.parse(option, text).toMillis();
        }
        if (type == Takeover.class && letters(text).equals("confirmed")) {
            throw new IllegalArgumentException(option + " " + text + " no longer exists. Remove the option, and set"
                    + " preset=failover if a leader should keep its term in a fail-over");
        }
        if (type.isEnum()) {
            return constant(option, text, type);
        }
        return type == boolean.class ? flag(option, text) : number(option, text, type);
    }

    /** Finds an enum constant, ignoring case, dashes and underscores. */
    public static <T> T constant(String option, String text, Class<T> type) {
        List<T> constants = List.of(type.getEnumConstants());
        return constants.stream()
                .filter(constant -> letters(constant.toString()).equals(letters(text)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(option + " " + text + " must be one of " + constants));
    }

    /** Returns what all spellings of a name share, such as {@code maxTtl}, {@code max-ttl} and {@code MAX_TTL[0]}. */
    public static String letters(String name) {
        return name.strip().replaceAll("\\[\\d+]$|[-_.]", "").toLowerCase(Locale.ROOT);
    }

    /** Accepts the words that Spring accepts. */
    public static boolean flag(String option, String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on", "1" -> true;
            case "false", "no", "off", "0" -> false;
            default -> throw new IllegalArgumentException(option + " " + text + " must be true or false");
        };
    }

    private static Number number(String option, String text, Class<?> type) {
        try {
            if (type == int.class) {
                return Integer.valueOf(text.strip());
            }
            return Double.valueOf(text.strip());
        } catch (NumberFormatException unreadable) {
            String expected = type == int.class ? "a whole number" : "a number such as 0.01";
            throw new IllegalArgumentException(option + " " + text + " must be " + expected, unreadable);
        }
    }
}
