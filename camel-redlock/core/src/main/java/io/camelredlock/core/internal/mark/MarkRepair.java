// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.mark;

import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.spi.Vote;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Repairs a mark, the record of finished work, during a read (S-W4). Otherwise the nodes could lose the mark one after
 * the other, and the work would run again. A mark holds a number that only rises. This class copies the highest one to
 * each node that answers with less or with none, also after the read has returned. Confined to the round's serial
 * executor.
 */
final class MarkRepair implements Round.Handler {

    private static final long NO_MARK = -1;

    /** Higher than any number, so that a node gets no copy before it has answered. */
    private static final long UNANSWERED = Long.MAX_VALUE;

    private final Predicate<Votes> isDecided;
    private final BiConsumer<Integer, Long> copy;
    private final long[] numbers;
    private long highest = NO_MARK;

    MarkRepair(int nodes, Predicate<Votes> isDecided, BiConsumer<Integer, Long> copy) {
        this.isDecided = isDecided;
        this.copy = copy;
        this.numbers = new long[nodes];
        Arrays.fill(numbers, UNANSWERED);
    }

    @Override
    public boolean isDecided(Votes votes) {
        return isDecided.test(votes);
    }

    @Override
    public void decided(Votes votes) {
        votes.each(Vote.Kind.GRANTED, this::note);
        repair();
    }

    @Override
    public void late(int node, Vote vote) {
        if (vote.kind() == Vote.Kind.GRANTED) {
            note(vote, node);
            repair();
        }
    }

    private void note(Vote vote, int node) {
        List<Long> found = vote.answer().fences();
        numbers[node] = found.isEmpty() ? NO_MARK : found.getFirst();
        highest = Math.max(highest, numbers[node]);
    }

    private void repair() {
        for (int node = 0; node < numbers.length; node++) {
            if (numbers[node] < highest) {
                numbers[node] = highest;
                copy.accept(node, highest);
            }
        }
    }
}
