// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import io.camelredlock.core.spi.Vote;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The fencing tokens that follow from a round of grants (S-F2). The nodes count separately, so this tells an attempt
 * whether a quorum agrees already, or a {@link FencingRound} must raise some counters first. Pure.
 *
 * @param tokens for each resource the highest counter among the counted nodes; empty without fencing
 * @param settled the counted nodes whose counters equal {@code tokens}
 */
public record FencingAgreement(List<Long> tokens, BitSet settled) {

    public static FencingAgreement of(Votes votes, BitSet counted) {
        List<Long> highest = List.of();
        BitSet settled = new BitSet();
        for (int node = counted.nextSetBit(0); node >= 0; node = counted.nextSetBit(node + 1)) {
            Vote vote = votes.of(node);
            List<Long> counters = vote == null ? List.of() : vote.answer().fences();
            List<Long> higher = highest.isEmpty() || highest.equals(counters) ? counters : higher(highest, counters);
            if (!higher.equals(highest)) {
                highest = higher;
                settled.clear();
            }
            settled.set(node, counters.equals(highest));
        }
        return new FencingAgreement(highest, settled);
    }

    private static List<Long> higher(List<Long> one, List<Long> other) {
        return IntStream.range(0, one.size())
                .mapToObj(i -> Math.max(one.get(i), other.get(i)))
                .toList();
    }
}
