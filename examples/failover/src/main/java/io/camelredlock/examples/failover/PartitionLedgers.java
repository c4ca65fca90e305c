// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.examples.failover.Ledger.Tick;
import io.camelredlock.examples.failover.Recording.Term;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The work of each member on each partition, according to the ledgers of the {@link PartitionMember}s. */
record PartitionLedgers(List<List<Tick>> ledgers) {

    static final int COUNT = 12;

    static void deleteLedgers(Path folder) throws IOException {
        for (int partition = 0; partition < COUNT; partition++) {
            Files.deleteIfExists(folder.resolve("" + partition));
        }
    }

    static PartitionLedgers read(Path folder) throws IOException {
        List<List<Tick>> ledgers = new ArrayList<>();
        for (int partition = 0; partition < COUNT; partition++) {
            ledgers.add(Ledger.read(folder.resolve("" + partition)));
        }
        return new PartitionLedgers(ledgers);
    }

    /** Returns the leaderships of one partition, each from its first tick to its last. */
    static List<Term> terms(List<Tick> ledger) {
        Map<Long, Term> terms = new LinkedHashMap<>();
        for (Tick tick : ledger) {
            terms.merge(
                    tick.token(),
                    new Term(tick.member(), tick.token(), tick.nanos(), tick.nanos()),
                    (term, next) -> new Term(term.member(), term.token(), term.from(), next.to()));
        }
        return List.copyOf(terms.values());
    }

    /**
     * Counts the partitions of each member. A partition counts for the member of its last tick, unless that tick is
     * older.
     */
    Map<String, Integer> sharesSince(long nanos) {
        Map<String, Integer> shares = new TreeMap<>();
        ledgers.stream()
                .filter(ledger -> !ledger.isEmpty())
                .map(ledger -> ledger.getLast())
                .filter(last -> last.nanos() >= nanos)
                .forEach(last -> shares.merge(last.member(), 1, Integer::sum));
        return shares;
    }

    /** Counts how often a partition has passed from one leadership to the next. */
    int moves() {
        return ledgers.stream()
                .mapToInt(ledger -> Math.max(0, terms(ledger).size() - 1))
                .sum();
    }

    /** Counts the ticks that a member attempted after the partition's next leader had begun. */
    int overlaps() {
        return ledgers.stream()
                .mapToInt(ledger -> Overlaps.stale(ledger).size())
                .sum();
    }
}
