// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.internal.config.ClockDriftMargins;
import io.camelredlock.core.internal.config.Quorum;
import io.camelredlock.core.internal.time.LeaseValidity;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Ticker;
import io.camelredlock.core.spi.Vote;
import java.util.BitSet;
import java.util.OptionalLong;

/**
 * Limits a lease to the time for which the servers that voted for it can be trusted as masters, their <i>mandates</i>
 * (S-M2). A master may have been replaced at any time after the Sentinels or cluster nodes last named it, and a holder
 * on its successor waits only {@code maxTtl}. Immutable.
 */
public final class MasterTrustLimit {

    private final Quorum quorum;
    private final Ticker ticker;
    private final LeaseValidity validity;

    public MasterTrustLimit(Quorum quorum, RedlockOptions options, Ticker ticker) {
        this.quorum = quorum;
        this.ticker = ticker;
        this.validity =
                new LeaseValidity(options.shortestMaxTtl(), ClockDriftMargins.drift(options, options.shortestMaxTtl()));
    }

    /**
     * Returns the deadline, or the earlier time until which a quorum of the counted servers can be trusted as masters.
     */
    public long limit(long deadline, Votes votes, BitSet counted) {
        long[] shortBy = new long[counted.length()];
        boolean isLimited = false;
        for (int node = 0; node < shortBy.length; node++) {
            Vote vote = votes.of(node);
            if (vote != null && counted.get(node)) {
                shortBy[node] = shortBy(deadline, vote);
                isLimited |= shortBy[node] > 0;
            } else {
                shortBy[node] = Quorum.NEVER;
            }
        }
        return isLimited ? deadline - Math.min(quorum.earliest(shortBy), LeaseRequest.FOREVER.toNanos()) : deadline;
    }

    /** Whether a quorum of the counted servers can still be trusted as masters. */
    public boolean areLive(Votes votes, BitSet counted) {
        long next = ticker.nanos() + 1;
        return limit(next, votes, counted) == next;
    }

    /**
     * Turns a grant into a failure if the Sentinels or cluster nodes last named its server too long ago, so that the
     * round waits for other votes.
     */
    Vote checked(Vote grant) {
        return asked(grant).isEmpty() || shortBy(ticker.nanos() + 1, grant) == 0
                ? grant
                : Votes.vote(
                        grant.node(),
                        Answer.failed(
                                "agreed, but no majority of the Sentinels or cluster nodes has named it master within maxTtl"));
    }

    private long shortBy(long deadline, Vote vote) {
        OptionalLong asked = asked(vote);
        return asked.isEmpty() ? 0 : Math.max(0, deadline - validity.deadline(asked.getAsLong()));
    }

    private static OptionalLong asked(Vote vote) {
        return vote.answer().evidence().mandate().askedNanos();
    }
}
