// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.engine;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses durations. Camel's own parser ignores unknown units, so it reads {@code 5S} as zero. */
public final class Durations {

    private static final String FORMS =
            "give milliseconds (5000), numbers with units (5s, 500ms, 1h30m) or ISO 8601 (PT5S)";

    private static final Duration LONGEST = Duration.ofMillis(Long.MAX_VALUE);

    private static final Pattern MILLIS = Pattern.compile("[+-]?\\d+");

    /** Numbers with units, from days to nanoseconds. */
    private static final Pattern UNITS = Pattern.compile(
            "([+-]?)(?=\\d)" + unit("d|days?") + unit("h|hours?") + unit("m|mins?|minutes?") + unit("s|secs?|seconds?")
                    + unit("ms|millis(?:econds)?") + unit("us") + unit("ns"),
            Pattern.CASE_INSENSITIVE);

    private static final List<TimeUnit> UNIT_ORDER =
            Stream.of(TimeUnit.values()).sorted(Comparator.reverseOrder()).toList();

    private Durations() {}

    private static String unit(String names) {
        return "(?:(\\d+)\\s*(?:" + names + ")\\s*)?";
    }

    /**
     * Parses the value of an option or header.
     *
     * @throws IllegalArgumentException with the option, the value and the accepted forms
     */
    public static Duration parse(String option, String value) {
        String text = value.strip();
        Matcher units = UNITS.matcher(text);
        try {
            if (MILLIS.matcher(text).matches()) {
                return Duration.ofMillis(Long.parseLong(text));
            }
            return units.matches() ? sum(units) : inMillis(Duration.parse(text));
        } catch (DateTimeParseException | ArithmeticException | NumberFormatException unreadable) {
            throw new IllegalArgumentException(option + ": '" + value + "' is not a duration: " + FORMS, unreadable);
        }
    }

    private static Duration sum(Matcher units) {
        Duration sum = Duration.ZERO;
        for (int unit = 0; unit < UNIT_ORDER.size(); unit++) {
            String number = units.group(unit + 2);
            sum = sum.plus(
                    number == null ? 0 : Long.parseLong(number),
                    UNIT_ORDER.get(unit).toChronoUnit());
        }
        return Duration.ofMillis(units.group(1).equals("-") ? -sum.toMillis() : sum.toMillis());
    }

    /** Clamps a duration to the range of a {@code long} of milliseconds. */
    static Duration inMillis(Duration duration) {
        if (duration.compareTo(LONGEST) > 0) {
            return LONGEST;
        }
        return duration.compareTo(LONGEST.negated()) < 0 ? LONGEST.negated() : duration;
    }
}
