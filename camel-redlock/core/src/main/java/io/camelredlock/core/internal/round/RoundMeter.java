// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import io.camelredlock.core.Metrics;
import io.camelredlock.core.Verb;
import io.camelredlock.core.Vote;
import io.camelredlock.core.internal.config.Quorum;
import io.camelredlock.core.internal.time.Timers;
import java.util.BitSet;

/** Reports one round to the metrics. Confined to the serial executor of the round. */
public final class RoundMeter {

    private final Metrics metrics;
    private final Timers timers;
    private final Quorum quorum;
    private final long start;

    RoundMeter(Metrics metrics, Timers timers, Quorum quorum) {
        this.metrics = metrics;
        this.timers = timers;
        this.quorum = quorum;
        this.start = timers.nowNotAhead();
    }

    void voted(Vote vote) {
        metrics.vote(vote.node(), vote.kind(), elapsedNanos());
    }

    void decided(Verb verb, Votes votes) {
        metrics.round(verb, result(votes, quorum), elapsedNanos());
    }

    public static Metrics.Result result(Votes votes, Quorum quorum) {
        if (quorum.isReachedBy(votes.granted())) {
            return Metrics.Result.GRANTED;
        }
        BitSet all = new BitSet();
        all.set(0, quorum.nodes());
        BitSet mute = votes.nodes(Vote.Kind.FAILED, Vote.Kind.UNANSWERED, Vote.Kind.INELIGIBLE);
        return quorum.isReachedWithout(mute, all) ? Metrics.Result.REFUSED : Metrics.Result.NO_QUORUM;
    }

    private long elapsedNanos() {
        return Math.max(0, timers.nowNotAhead() - start);
    }
}
