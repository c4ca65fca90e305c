// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.NodeTrust;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.internal.takeover.GrantTrust;
import io.camelredlock.core.internal.takeover.TakeoverRule;
import io.camelredlock.core.spi.Vote;
import java.util.BitSet;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether another attempt could win nodes that spare it a takeover wait (S-A7). Contenders divide the nodes
 * among themselves, so the winner of a round often has a node that has just restarted, while a loser briefly has a
 * <i>clean</i> one, whose grant rules out an earlier holder. The answer only chooses between waiting and trying again,
 * so a wrong one can delay a holder but never create a second one.
 *
 * <p>The arrays are indexed by node and hold null where a node did not grant.
 */
record ShorterTakeoverSearch(NodeGroup nodes) {

    /**
     * Adds the nodes that a contender has won, with the trust that their grants to us would deserve. A key that
     * outlasts any lease is no contender's.
     */
    @Nullable
    GrantTrust[] withContested(@Nullable GrantTrust[] granted, Votes votes) {
        NodeTrust trust = nodes.trust();
        @Nullable GrantTrust[] possible = granted.clone();
        BitSet counting = trust.withRightClocks(votes.nodes(Vote.Kind.HELD));
        votes.each(Vote.Kind.HELD, (vote, node) -> {
            long leftNanos = TimeUnit.MILLISECONDS.toNanos(vote.answer().remainingMillis());
            if (counting.get(node)
                    && leftNanos >= 0
                    && leftNanos <= trust.rule().waitNanos()) {
                possible[node] = trust.judge(node, vote);
            }
        });
        return possible;
    }

    /** Whether a quorum has granted, and no outstanding vote could avoid a wait, now or in another attempt. */
    boolean isDecided(@Nullable GrantTrust[] granted, Votes votes) {
        TakeoverRule rule = nodes.trust().rule();
        BitSet outstanding = votes.outstanding();
        return rule.isDecided(granted, outstanding)
                && (votes.nodes(Vote.Kind.HELD).isEmpty()
                        || rule.isDecided(withContested(granted, votes), outstanding));
    }

    /** Whether these grants would need no wait, or end it sooner by more than another attempt can cost. */
    boolean isOfferedBy(@Nullable GrantTrust[] possible, long endNanos) {
        long nowNanos = nodes.trust().passedTime().notBehind();
        OptionalLong possibleEnd = nodes.trust().rule().waitEnd(possible, () -> nowNanos);
        return possibleEnd.isEmpty()
                || endNanos - possibleEnd.getAsLong() > nodes.timeout().toNanos();
    }
}
