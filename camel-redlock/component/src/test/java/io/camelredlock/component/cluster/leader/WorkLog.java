// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The leaderships and exchanges that {@link WorkingJvm}s have printed. Thread-safe. */
final class WorkLog {

    /** The end of an exchange that has not ended. */
    static final long NOT_ENDED = Long.MAX_VALUE;

    private final List<Entry> entries = new CopyOnWriteArrayList<>();

    /** One line of a member's output. */
    record Entry(String what, String namespace, String member, long nanos) {}

    /** An exchange. */
    record Work(String member, long beginNanos, long endNanos) {}

    /** A change from a leader that has worked to its successor. */
    record HandOver(String former, String next, long lastEndNanos, long gainNanos) {

        /** The time from the end of the former leader's last exchange to the gain; negative if they overlap. */
        double millis() {
            return (gainNanos - lastEndNanos) / 1e6;
        }
    }

    void add(String line) {
        String[] words = line.split(" ", -1);
        entries.add(new Entry(words[0], words[1], words[2], Long.parseLong(words[3])));
    }

    Optional<String> leader(String namespace) {
        return of("gains", namespace)
                .max(Comparator.comparingLong(Entry::nanos))
                .map(Entry::member);
    }

    /** All exchanges, ordered by their start. */
    List<Work> works(String namespace) {
        return of("begins", namespace)
                .map(begin -> new Work(begin.member(), begin.nanos(), endOf(begin)))
                .sorted(Comparator.comparingLong(Work::beginNanos))
                .toList();
    }

    /** The running exchange, if any. */
    Optional<Work> current(String namespace) {
        return works(namespace).stream()
                .filter(work -> work.endNanos() == NOT_ENDED)
                .filter(work -> leader(namespace).equals(Optional.of(work.member())))
                .findFirst();
    }

    /** The changes of leader, in order. A leader may report a gain twice, or stop before it has worked. */
    List<HandOver> handOvers(String namespace) {
        List<Entry> gains = of("gains", namespace)
                .sorted(Comparator.comparingLong(Entry::nanos))
                .toList();
        List<HandOver> handOvers = new ArrayList<>();
        for (int next = 1; next < gains.size(); next++) {
            String former = gains.get(next - 1).member();
            Entry gain = gains.get(next);
            if (!gain.member().equals(former)) {
                lastEnd(namespace, former, gain.nanos())
                        .ifPresent(end -> handOvers.add(new HandOver(former, gain.member(), end, gain.nanos())));
            }
        }
        return handOvers;
    }

    private Optional<Long> lastEnd(String namespace, String member, long beforeNanos) {
        return works(namespace).stream()
                .filter(work -> work.member().equals(member) && work.beginNanos() < beforeNanos)
                .map(Work::endNanos)
                .max(Comparator.naturalOrder());
    }

    private long endOf(Entry begin) {
        return of("ends", begin.namespace())
                .filter(end -> end.member().equals(begin.member()) && end.nanos() >= begin.nanos())
                .mapToLong(Entry::nanos)
                .min()
                .orElse(NOT_ENDED);
    }

    private Stream<Entry> of(String what, String namespace) {
        return entries.stream()
                .filter(entry -> entry.what().equals(what) && entry.namespace().equals(namespace));
    }
}
