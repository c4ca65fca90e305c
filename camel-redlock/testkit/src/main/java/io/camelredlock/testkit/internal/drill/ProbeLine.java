// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A member's report to the drill, as one line of its standard output. */
record ProbeLine(Kind kind, long call, long time, List<String> details) {

    private static final String MARKER = "[BeanDrill] ";
    private static final PrintStream DRILL = System.out; // The application may replace System.out later.

    enum Kind {
        READY,
        /** The detail is the cause. */
        FAILED_TO_START,
        CALLED,
        /** The details are the tick and the names of the locks. */
        ENTERED,
        /** The detail is the place, in words. */
        HELD,
        LOST,
        RETURNED,
        /** The detail is the class of the exception. */
        THREW
    }

    static void print(Kind kind, long call, List<String> details) {
        DRILL.println(MARKER + kind + " " + call + " " + System.currentTimeMillis()
                + details.stream()
                        .map(detail -> " " + URLEncoder.encode(detail, UTF_8))
                        .collect(Collectors.joining()));
    }

    /** The application may have printed a part of a line before the marker. */
    static Optional<ProbeLine> parse(String output) {
        int start = output.indexOf(MARKER);
        if (start < 0) {
            return Optional.empty();
        }
        String[] words = output.substring(start + MARKER.length()).split(" ", -1);
        List<String> details = Stream.of(words)
                .skip(3)
                .map(word -> URLDecoder.decode(word, UTF_8))
                .toList();
        return Optional.of(
                new ProbeLine(Kind.valueOf(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]), details));
    }
}
