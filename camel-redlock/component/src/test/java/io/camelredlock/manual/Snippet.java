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

/** A block of a page, with the comment above it: {@code from: PATH} or {@code untested: REASON}. */
record Snippet(String comment, String language, String code) {

    private static final Pattern SOURCE = Pattern.compile("from: (\\S+)");

    boolean isCode() {
        return !Set.of("sh", "text", "mermaid").contains(language);
    }

    boolean isMarkedUntested() {
        return comment.contains("untested: ");
    }

    /** Whether the source has the same lines in a row. Dependencies may be picked from a longer list. */
    boolean isInItsSource() {
        Matcher named = SOURCE.matcher(comment);
        if (!named.find()) {
            return false;
        }
        Path file = Repository.ROOT.resolve(named.group(1));
        List<String> source = Files.exists(file) ? lines(Repository.read(file)) : List.of();
        return Stream.of(code.split("(?<=</dependency>)"))
                .allMatch(part -> Collections.indexOfSubList(source, lines(part)) >= 0);
    }

    private static List<String> lines(String text) {
        return text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }
}
