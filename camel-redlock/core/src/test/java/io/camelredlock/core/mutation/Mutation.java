// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One replacement in the source of a type, or in a script such as {@code acquire.lua}. Mutating sources keeps test
 * switches out of the product.
 *
 * @param before text that the source contains exactly once; any white space matches any other
 * @param detectedBy {@code Class#method} or {@code Class#method(arguments)} of a test that must fail, or the random
 *     schedules that must find a violation: a takeover mode, optionally followed by a colon and extras
 */
public record Mutation(String name, String type, String before, String after, String detectedBy) {

    private static final Path RESOURCES = Path.of("src", "main", "resources");
    private static final Map<String, Path> SOURCES = sources();

    /** The Java files of the core and of the module whose tests run, by the name of their type. */
    private static Map<String, Path> sources() {
        Map<String, Path> sources = new HashMap<>();
        for (Path root : List.of(Path.of("..", "core", "src"), Path.of("src"))) {
            try (Stream<Path> files = Files.walk(root)) {
                files.forEach(file -> sources.put(file.toFile().getName().replace(".java", ""), file));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        return sources;
    }

    private static String source(String type) throws IOException {
        assertThat(SOURCES.containsKey(type)).as("%s.java exists", type).isTrue();
        return Files.readString(SOURCES.get(type));
    }

    /** Returns the changed source. */
    String mutate() throws IOException {
        Pattern text = Pattern.compile(
                Stream.of(before.strip().split("\\s+")).map(Pattern::quote).collect(Collectors.joining("\\s+")));
        String source = source(type);
        assertThat(text.matcher(source).results().count())
                .as("%s: occurrences in %s of %s", name, type, before)
                .isOne();
        return text.matcher(source).replaceFirst(Matcher.quoteReplacement(after));
    }

    /** The place of a script on the class path; empty for a type. */
    Optional<Path> resource() {
        return Optional.ofNullable(SOURCES.get(type))
                .filter(file -> file.startsWith(RESOURCES))
                .map(RESOURCES::relativize);
    }

    boolean isDetectedByATest() {
        return detectedBy.contains("#");
    }

    /** The qualified name of the class of the test. */
    String testClass() throws IOException {
        String test = detectedBy.substring(0, detectedBy.indexOf('#'));
        String source = source(test);
        assertThat(source.contains(" void " + testMethod() + "("))
                .as("%s: %s exists", name, detectedBy)
                .isTrue();
        int start = source.indexOf("\npackage ") + "\npackage ".length();
        return source.substring(start, source.indexOf(';', start)) + "." + test;
    }

    String testMethod() {
        return detectedBy.split("[#(]", -1)[1];
    }

    /** The arguments of a parameterized test, as text. */
    List<String> testArguments() {
        return Stream.of(detectedBy.split("[(,)] *")).skip(1).toList();
    }

    @Override
    public String toString() {
        return name;
    }
}
