// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The intervals in which members owned a lock or a leadership. JVMs on one machine share {@link System#nanoTime}.
 * Thread-safe.
 */
public final class OwnershipLog {

    private record Owned(String member, long token, long from, long to) {}

    private final Map<String, List<Owned>> byResource = new HashMap<>();

    synchronized void add(String member, String line) {
        String[] words = line.split(" ", -1);
        byResource
                .computeIfAbsent(words[1], resource -> new ArrayList<>())
                .add(new Owned(member, Long.parseLong(words[2]), Long.parseLong(words[3]), Long.parseLong(words[4])));
    }

    /** Every overlap of two owners, and every new owner whose fencing token is not greater than the previous one. */
    public synchronized List<String> violations() {
        List<String> found = new ArrayList<>();
        for (String resource : byResource.keySet()) {
            List<Owned> intervals = inOrder(resource);
            Owned latest = intervals.get(0);
            for (Owned next : intervals) {
                boolean sameGrant = next.member.equals(latest.member) && next.token == latest.token;
                if (!sameGrant && (next.from < latest.to || next.token <= latest.token)) {
                    found.add(resource + ": " + next + " after " + latest);
                }
                latest = next.to > latest.to ? next : latest;
            }
        }
        return found;
    }

    /** How often the resource went from one member to another. */
    synchronized long changesOfOwner(String resource) {
        List<Owned> intervals = inOrder(resource);
        return IntStream.range(1, intervals.size())
                .filter(i -> !intervals.get(i).member.equals(intervals.get(i - 1).member))
                .count();
    }

    /** How often a fencing token was the very next number. Only a passed key has that: a node mints from its clock. */
    synchronized long passedKeys(String resource) {
        List<Owned> intervals = inOrder(resource);
        return IntStream.range(1, intervals.size())
                .filter(i -> intervals.get(i).token == intervals.get(i - 1).token + 1)
                .count();
    }

    private List<Owned> inOrder(String resource) {
        return byResource.getOrDefault(resource, List.of()).stream()
                .sorted(Comparator.comparingLong(Owned::from))
                .toList();
    }
}
