// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A block of a page, with the comment above it: {@code from: PATH}. */
record Snippet(String comment, String language, String code) {

    private static final Pattern SOURCE = Pattern.compile("from: (\\S+)");

    /**
     * The build runs tests, examples, applications and alerts, and reads the POMs. A class of the product alone proves
     * nothing.
     */
    private static final Pattern RUNS = Pattern.compile(
            ".*/src/test/.*|examples/.*|\\.ci/applications/.*|src-docs/monitoring/.*\\.yaml|(.*/)?pom\\.xml");

    /** A reader need not copy these lines. */
    private static final Pattern PREAMBLE = Pattern.compile("// SPDX-.*|package .*|/\\*\\*.*|\\*.*");

    boolean isCode() {
        return !Set.of("sh", "text", "mermaid").contains(language);
    }

    /** Whether the source has the same lines in a row. Dependencies may be picked from a longer list. */
    boolean isInItsSource() {
        List<String> source = source();
        return Stream.of(code.split("(?<=</dependency>)"))
                .allMatch(part -> Collections.indexOfSubList(source, lines(part)) >= 0);
    }

    /** Whether the block shows all of its source, so that it has every import and dependency. */
    boolean isWholeFile() {
        return withoutPreamble(lines(code)).equals(withoutPreamble(source()));
    }

    List<String> source() {
        Matcher named = SOURCE.matcher(comment);
        if (!named.find() || !RUNS.matcher(named.group(1)).matches()) {
            return List.of();
        }
        Path file = Repository.ROOT.resolve(named.group(1));
        return Files.exists(file) ? lines(Repository.read(file)) : List.of();
    }

    private static List<String> withoutPreamble(List<String> lines) {
        return lines.stream().filter(PREAMBLE.asMatchPredicate().negate()).toList();
    }

    private static List<String> lines(String text) {
        return text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }
}
