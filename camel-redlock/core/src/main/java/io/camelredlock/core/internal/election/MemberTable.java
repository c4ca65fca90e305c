// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.election;

import io.camelredlock.core.spi.Answer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The members that each node listed last, from which the engine answers who is in the cluster without asking Redis. A
 * member counts if any node lists it. If no node answers any more, the entries stay until they expire. Not thread-safe.
 */
public final class MemberTable {

    /** One node's answer to one refresh, with the expiries on the local clock. */
    private record Page(long refresh, Map<String, Long> endNanos) {}

    private static final Page BLANK = new Page(0, Map.of());

    private final Page[] pages;

    public MemberTable(int nodes) {
        pages = Stream.generate(() -> BLANK).limit(nodes).toArray(Page[]::new);
    }

    /** Records an answer unless the node has already answered a later refresh. */
    public void answered(int node, long refresh, List<Answer.Member> members, long nowNanos) {
        if (refresh > pages[node].refresh()) {
            Map<String, Long> ends = new HashMap<>();
            members.forEach(member -> ends.put(member.id(), nowNanos + member.remainingMillis() * 1_000_000));
            pages[node] = new Page(refresh, Map.copyOf(ends));
        }
    }

    /** Drops the entries of nodes that missed this refresh, unless all of them missed it. */
    public void settled(long refresh) {
        boolean isAnswered = Stream.of(pages).anyMatch(page -> page.refresh() >= refresh);
        for (int node = 0; isAnswered && node < pages.length; node++) {
            pages[node] = pages[node].refresh() >= refresh ? pages[node] : BLANK;
        }
    }

    public SortedSet<String> at(long nowNanos) {
        SortedSet<String> members = new TreeSet<>();
        for (Page page : pages) {
            page.endNanos().forEach((id, end) -> {
                if (end - nowNanos > 0) {
                    members.add(id);
                }
            });
        }
        return members;
    }

    /** The time until the next entry expires, or {@link Long#MAX_VALUE}. */
    public long nanosToNextEnd(long nowNanos) {
        return Stream.of(pages)
                .flatMap(page -> page.endNanos().values().stream())
                .mapToLong(end -> end - nowNanos)
                .filter(left -> left > 0)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
