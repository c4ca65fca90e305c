// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.balance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The lines that {@link PartitionJvm}s have printed, on the machine's monotonic clock. Thread-safe. */
final class PartitionLog {

    private record Entry(String member, String what, String namespace, long nanos) {}

    private final List<Entry> entries = new ArrayList<>();

    synchronized void add(String member, String line) {
        String[] words = line.split(" ", -1);
        entries.add(new Entry(member, words[0], words[1], Long.parseLong(words[2])));
    }

    /** The member's running exchanges end with it. */
    synchronized void killed(String member) {
        entries.add(new Entry(member, "dies", "", System.nanoTime()));
    }

    long count(String what) {
        return inOrder(what).count();
    }

    boolean has(String member, String what) {
        return inOrder(what).anyMatch(entry -> entry.member().equals(member));
    }

    /** For each member, the number of namespaces that it has gained last and in which it has begun work since. */
    Map<String, Integer> loads() {
        Map<String, Entry> gains = new HashMap<>();
        Map<String, String> workers = new HashMap<>();
        inOrder("gains", "begins").forEach(entry -> {
            if (entry.what().equals("gains")) {
                gains.put(entry.namespace(), entry);
                workers.remove(entry.namespace());
            } else if (gains.getOrDefault(entry.namespace(), entry).member().equals(entry.member())) {
                workers.put(entry.namespace(), entry.member());
            }
        });
        Map<String, Integer> loads = new TreeMap<>();
        workers.values().forEach(member -> loads.merge(member, 1, Integer::sum));
        return loads;
    }

    /** Describes each exchange that began before another member's exchange of the same namespace had ended. */
    List<String> overlaps() {
        List<String> overlaps = new ArrayList<>();
        Map<String, Entry> running = new HashMap<>();
        inOrder("begins", "ends", "fails", "dies").forEach(entry -> {
            switch (entry.what()) {
                case "begins" ->
                    Stream.ofNullable(running.put(entry.namespace(), entry))
                            .forEach(other -> overlaps.add(entry + " during " + other));
                case "dies" -> running.values().removeIf(begin -> begin.member().equals(entry.member()));
                default -> running.remove(entry.namespace());
            }
        });
        return overlaps;
    }

    private synchronized Stream<Entry> inOrder(String... kinds) {
        List<String> wanted = List.of(kinds);
        return List.copyOf(entries).stream()
                .filter(entry -> wanted.contains(entry.what()))
                .sorted(Comparator.comparingLong(Entry::nanos));
    }
}
