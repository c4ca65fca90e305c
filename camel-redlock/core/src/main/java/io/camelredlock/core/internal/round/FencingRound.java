// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import io.camelredlock.core.internal.concurrent.InlineSerialExecutor;
import io.camelredlock.core.internal.config.Quorum;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Vote;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Brings a quorum to the same fencing tokens before a holder gets them (S-F2, S-F3). The next holder's quorum then
 * includes a node that has counted that far, which keeps the tokens rising. It raises the counted nodes whose counters
 * are lower, and counts them only if they then have exactly the highest. Stateless.
 */
public final class FencingRound {

    private FencingRound() {}

    /**
     * Returns the tokens that a quorum agrees on, or empty. It sends nothing if a quorum agrees already.
     *
     * @param raise builds the command that raises a node to the tokens, or null to leave the node out
     */
    public static CompletableFuture<Optional<List<Long>>> run(
            NodeGroup nodes,
            InlineSerialExecutor serial,
            FencingAgreement fence,
            IntFunction<@Nullable Command> raise) {
        Quorum quorum = nodes.quorum();
        Optional<List<Long>> tokens = Optional.of(fence.tokens());
        if (quorum.isReachedBy(fence.settled())) {
            return CompletableFuture.completedFuture(tokens);
        }
        Round.Handler untilClear = votes -> quorum.isReachedBy(agreed(fence, votes))
                || !quorum.isReachedBy(agreed(fence, votes), votes.outstanding());
        return new Round(nodes, serial, untilClear)
                .ask(node -> fence.settled().get(node) ? null : raise.apply(node))
                .thenApply(votes -> quorum.isReachedBy(agreed(fence, votes)) ? tokens : Optional.empty());
    }

    private static BitSet agreed(FencingAgreement fence, Votes votes) {
        BitSet agreed = (BitSet) fence.settled().clone();
        votes.each(
                Vote.Kind.GRANTED,
                (vote, node) -> agreed.set(node, vote.answer().fences().equals(fence.tokens())));
        return agreed;
    }
}
