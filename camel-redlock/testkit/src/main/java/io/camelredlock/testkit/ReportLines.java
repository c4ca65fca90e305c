// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.slf4j.Logger;

/** The text of a drill's report. Each line begins with its verdict, and also goes to the log. */
final class ReportLines {

    /** The verdict on an event, from the best to the worst. */
    enum Verdict {
        SKIPPED,
        OK,
        TOLERATED,
        FAILED
    }

    private final Logger log;
    private final List<String> lines = new ArrayList<>();
    private boolean hasFailed;

    ReportLines(Logger log) {
        this.log = log;
    }

    static String inWords(Enum<?> event) {
        return event.name().toLowerCase(Locale.ROOT).replace('_', ' ').replace("redis", "Redis");
    }

    /** Adds the line of an event, with the worst of the verdicts on its faults. */
    void add(Enum<?> event, List<Verdict> verdicts, List<String> details) {
        Verdict worst = verdicts.stream().max(Verdict::compareTo).orElse(Verdict.OK);
        String line = worst + " " + inWords(event) + ": " + String.join("; ", details);
        hasFailed |= worst == Verdict.FAILED;
        lines.add(line);
        log.info("Drill, {}", line);
    }

    void warn(String warning) {
        lines.add("WARNING " + warning);
        log.warn(warning);
    }

    boolean hasFailed() {
        return hasFailed;
    }

    /** Returns the lines between a first and a last sentence. Either may be empty. */
    String between(String first, String last) {
        List<String> all = new ArrayList<>(lines);
        all.add(0, first);
        all.add(last);
        all.removeIf(String::isEmpty);
        return String.join("\n", all);
    }
}
