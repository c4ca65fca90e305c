// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.switching;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summarizingLong;
import static java.util.stream.Collectors.toSet;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * The reports of all members, with times of {@link System#nanoTime}, which the JVMs of a machine share. Thread-safe.
 */
final class PollHistory {

    enum Act {
        POLL,
        IMPORT,
        HANG
    }

    private record Event(String member, Act act, String term, long nanos, String file) {}

    private final Deque<Event> events = new ConcurrentLinkedDeque<>();

    /** Adds a line of a {@link ReportingImporter}. */
    void add(String member, String line) {
        String[] words = line.split(" ", -1);
        events.add(
                new Event(member, Act.valueOf(words[0]), member + "/" + words[1], Long.parseLong(words[2]), words[3]));
    }

    String lastPoller() {
        return events.getLast().member();
    }

    Duration silence() {
        return Duration.ofNanos(System.nanoTime() - events.getLast().nanos());
    }

    boolean hangs(String member) {
        return events.stream()
                .anyMatch(event -> event.act() == Act.HANG && event.member().equals(member));
    }

    Set<String> importedFiles() {
        return events.stream()
                .filter(event -> event.act() == Act.IMPORT)
                .map(Event::file)
                .collect(toSet());
    }

    /**
     * Compares whole terms, from the first report to the last, so that it also finds two leaders whose polls happen to
     * alternate.
     */
    List<String> overlaps() {
        Map<String, LongSummaryStatistics> terms =
                events.stream().collect(groupingBy(Event::term, summarizingLong(Event::nanos)));
        List<String> overlaps = new ArrayList<>();
        terms.forEach((earlier, first) -> terms.forEach((later, second) -> {
            if (first.getMin() < second.getMin() && second.getMin() < first.getMax()) {
                overlaps.add(later + " began " + Duration.ofNanos(first.getMax() - second.getMin())
                        + " before the end of " + earlier);
            }
        }));
        return overlaps;
    }
}
