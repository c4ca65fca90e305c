// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import io.camelredlock.core.internal.config.Quorum;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.spi.Vote;
import java.util.BitSet;

/**
 * Counts the votes of an extension or a verification, and tells its round whether the lease is confirmed, lost or still
 * undecided (S-E2). Pure.
 *
 * @param full the nodes whose votes counted when the round started
 * @param quorum how many of them must agree
 */
public record ExtensionVerdict(BitSet full, Quorum quorum) {

    /** The state of the count. */
    public enum Verdict {
        /** A quorum agreed. */
        EXTENDED,
        /** Too many nodes refused, so the lease is lost. */
        LOST,
        /** Too few nodes answered. The old deadline stays, and the engine may retry. */
        UNKNOWN,
        /** Missing votes may still decide the round. */
        OPEN
    }

    public Verdict verdict(Votes votes) {
        if (quorum.isReachedBy(agreed(votes))) {
            return Verdict.EXTENDED;
        }
        if (!quorum.isReachedWithout(votes.nodes(Vote.Kind.LOST), full)) {
            return Verdict.LOST;
        }
        return votes.isComplete() ? Verdict.UNKNOWN : Verdict.OPEN;
    }

    /** The nodes that agreed and count. */
    BitSet agreed(Votes votes) {
        BitSet nodes = votes.granted();
        nodes.and(full);
        return nodes;
    }
}
