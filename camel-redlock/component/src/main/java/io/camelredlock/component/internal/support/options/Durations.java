// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.HOURS;
import static java.time.temporal.ChronoUnit.MICROS;
import static java.time.temporal.ChronoUnit.MILLIS;
import static java.time.temporal.ChronoUnit.MINUTES;
import static java.time.temporal.ChronoUnit.NANOS;
import static java.time.temporal.ChronoUnit.SECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations. Camel's own parser ignores unknown units, so it reads {@code 5S} as zero. */
public final class Durations {

    private static final String FORMS =
            "give milliseconds (5000), numbers with units (5s, 500ms, 1h30m) or ISO 8601 (PT5S)";

    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d+");

    /** Numbers with units, from days to nanoseconds. */
    private static final Pattern UNITS = Pattern.compile(
            "([+-]?)(?=\\d)" + unit("d|days?") + unit("h|hours?") + unit("m|mins?|minutes?") + unit("s|secs?|seconds?")
                    + unit("ms|millis(?:econds)?") + unit("us") + unit("ns"),
            Pattern.CASE_INSENSITIVE);

    private static final List<ChronoUnit> UNIT_ORDER = List.of(DAYS, HOURS, MINUTES, SECONDS, MILLIS, MICROS, NANOS);

    /** Begins with the M that people take for months. In {@code 1H30M} it is clear. */
    private static final Pattern CAPITAL_M = Pattern.compile("([+-]?\\d+)\\s*M(?!\\p{Alpha})");

    /** Nobody means less than a second for these options, and too short a time gives two holders or repeats work. */
    private static final Pattern LONG_OPTION = Pattern.compile("(?i)addressLag|retention|catchUp|maxHold");

    /** People give these in seconds, as other libraries take them. Only a program may give bare milliseconds. */
    private static final Pattern LOCK_OPTION = Pattern.compile("(?i)ttl|maxTtl|handoverTtl|timeout");

    private static final Pattern SMALL_NUMBER = Pattern.compile("\\+?0*[1-9]\\d{0,2}");

    private Durations() {}

    private static String unit(String names) {
        return "(?:(\\d+)\\s*(?:" + names + ")\\s*)?";
    }

    /**
     * Parses the value of an option or header, and refuses one that was probably meant to be far longer.
     *
     * @throws IllegalArgumentException with the option, the value and what to write
     */
    public static Duration parse(String option, String value) {
        String text = value.strip();
        Matcher months = CAPITAL_M.matcher(text);
        if (months.lookingAt()) {
            throw new IllegalArgumentException(option + ": '" + value + "' could mean minutes or months: write "
                    + months.group(1) + "m for minutes, or days such as 30d");
        }
        if (lacksUnit(LONG_OPTION, option, text) || isBareLockOption(option, text)) {
            throw missingUnit(option, text);
        }
        return parseForeign(option, value);
    }

    /** Whether the value is a bare number that a person would mean as seconds, and a program as milliseconds. */
    public static boolean isBareLockOption(String option, String value) {
        return lacksUnit(LOCK_OPTION, option, value.strip());
    }

    /** Returns the refusal of a bare number. */
    public static IllegalArgumentException missingUnit(String option, String number) {
        return new IllegalArgumentException(option + ": '" + number + "' has no unit, and would mean milliseconds:"
                + " write the unit that you mean, such as " + number + "s or " + number + "ms");
    }

    private static boolean lacksUnit(Pattern options, String option, String text) {
        return options.matcher(option).matches() && SMALL_NUMBER.matcher(text).matches();
    }

    /** Parses a property of Spring, which may have any value that Spring accepts. */
    public static Duration parseForeign(String option, String value) {
        String text = value.strip();
        Matcher units = UNITS.matcher(text);
        try {
            if (NUMBER.matcher(text).matches()) {
                return Duration.ofMillis(Long.parseLong(text));
            }
            // TimeUnit clamps a duration to the range of a long.
            return units.matches() ? sum(units) : Duration.ofMillis(MILLISECONDS.convert(Duration.parse(text)));
        } catch (DateTimeParseException | ArithmeticException | NumberFormatException unreadable) {
            // Without the cause, because some reports show only the innermost one, which names no option.
            throw new IllegalArgumentException(option + ": '" + value + "' is not a duration: " + FORMS);
        }
    }

    private static Duration sum(Matcher units) {
        Duration sum = Duration.ZERO;
        for (int unit = 0; unit < UNIT_ORDER.size(); unit++) {
            String number = units.group(unit + 2);
            sum = sum.plus(number == null ? 0 : Long.parseLong(number), UNIT_ORDER.get(unit));
        }
        return Duration.ofMillis(units.group(1).equals("-") ? -sum.toMillis() : sum.toMillis());
    }

    /** Writes a duration in a form that {@link #parse} reads. */
    public static String text(Duration duration) {
        return duration.toMillisPart() == 0 ? duration.toSeconds() + "s" : duration.toMillis() + "ms";
    }
}
