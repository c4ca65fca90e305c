// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the option {@code partitions}, which gives each route template a list of names or a number, so that
 * {@link PartitionRoutes} can add one route per name. It refuses a name that would break a URI, and warns of one that
 * looks like a mistake.
 */
final class PartitionsOption {

    private static final int MOST = 10_000;
    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d+");

    /** The characters of a name. It becomes part of a URI, so it must not contain what Camel would interpret there. */
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}._@/-]+");

    /** The index at the end of a key. Spring Boot and Camel turn a YAML list into one key per item. */
    private static final Pattern INDEX = Pattern.compile("(\\.\\d+|\\[\\d+])$");

    private static final Pattern RANGE = Pattern.compile("(\\d{1,9})(?:-|\\.\\.)(\\d{1,9})");

    private PartitionsOption() {}

    /**
     * Checks the option, and returns warnings for names that the user probably did not mean. A comma at the end of the
     * list says that the user does mean them.
     */
    static List<String> warnings(Map<String, ?> option) {
        List<String> warnings = new ArrayList<>();
        parse(option).forEach((template, names) -> {
            if (!String.valueOf(option.get(template)).strip().endsWith(",")) {
                doubts(names)
                        .forEach(doubt -> warnings.add("partitions." + template + " has one partition with the name "
                                + doubt + ". If you mean that name, write the names with commas and end with a comma"));
            }
        });
        return warnings;
    }

    /**
     * Returns warnings for names that look like a mistake, such as a range or a boolean. A list of nothing but several
     * ranges is taken for the names of shards. A boolean gets only a warning, because Quarkus does not tell what the
     * YAML file said before it became one.
     */
    private static Stream<String> doubts(List<String> names) {
        boolean areShards = names.size() > 1 && names.stream().allMatch(PartitionsOption::isRange);
        return Stream.concat(
                names.stream()
                        .filter(name -> !areShards && isRange(name))
                        .map(name -> "'" + name + "', not a range. List each name, or give a number: 10 means 0 to 9"),
                names.stream()
                        .filter(name -> name.equals("true") || name.equals("false"))
                        .map(name ->
                                "'" + name + "'. YAML reads no, off, yes and on as booleans, so put them in quotes"));
    }

    private static boolean isRange(String name) {
        Matcher range = RANGE.matcher(name);
        return range.matches() && Integer.parseInt(range.group(1)) < Integer.parseInt(range.group(2));
    }

    /** Returns the names of the partitions by template. Throws {@link IllegalArgumentException} for a bad value. */
    static Map<String, List<String>> parse(Map<String, ?> option) {
        Map<String, List<String>> byTemplate = new TreeMap<>();
        option.forEach((key, value) -> {
            String template = INDEX.matcher(key).replaceFirst("");
            String text = value == null ? "" : value.toString().strip();
            byTemplate
                    .computeIfAbsent(template, _ -> new ArrayList<>())
                    .addAll(template.equals(key) ? names(template, text) : List.of(text));
        });
        byTemplate.forEach(PartitionsOption::check);
        return byTemplate;
    }

    private static List<String> names(String template, String text) {
        if (!NUMBER.matcher(text).matches()) {
            return Stream.of(text.replaceFirst(",$", "").split(",", -1))
                    .map(String::strip)
                    .toList();
        }
        double count = Double.parseDouble(text);
        if (count < 1 || count > MOST) {
            throw refused(
                    template,
                    "is " + text + ", but a number of partitions must be between 1 and " + MOST
                            + ". For one partition of that name, add a comma");
        }
        return IntStream.range(0, (int) count).mapToObj(Integer::toString).toList();
    }

    private static void check(String template, List<String> names) {
        Set<String> seen = new HashSet<>();
        for (String name : names) {
            if (!NAME.matcher(name).matches()) {
                throw refused(
                        template,
                        "has the name '" + name + "'. Give a number, or names of letters, digits and . _ @ / - with"
                                + " commas between them");
            }
            if (!seen.add(name)) {
                throw refused(template, "has the name '" + name + "' twice");
            }
        }
    }

    private static IllegalArgumentException refused(String template, String problem) {
        return new IllegalArgumentException("partitions." + template + " " + problem);
    }
}
