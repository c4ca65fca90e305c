// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import io.camelredlock.core.spi.Vote;
import java.util.List;

/**
 * The result of {@link Lease#verify}. Immutable.
 *
 * @param verdict the result
 * @param votes the answers that decided it, in the configured order; empty if the lease had ended before
 */
public record Verification(Verdict verdict, List<Vote> votes) {

    /** The possible results. */
    public enum Verdict {
        /** A quorum keeps the lease, and its deadline has not passed. */
        HELD,
        /** The lease had ended, or too many nodes no longer keep it. */
        LOST,
        /** Too few nodes answered. The lease stays valid until its deadline. */
        UNKNOWN
    }

    public Verification {
        votes = List.copyOf(votes);
    }

    /** Returns whether the verdict is {@link Verdict#HELD}. */
    public boolean isHeld() {
        return verdict == Verdict.HELD;
    }
}
