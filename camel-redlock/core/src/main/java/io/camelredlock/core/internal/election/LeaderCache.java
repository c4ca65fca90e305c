// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.election;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.internal.acquire.AttemptResult;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.internal.time.Timers;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Remembers the leader that a quorum named, until its keys can have expired. Any thread may read it. */
public final class LeaderCache {

    private record Sighting(String member, long sinceNanos, long untilNanos) {}

    private final Timers timers;
    private final RedlockOptions options;
    private volatile @Nullable Sighting sighting;

    public LeaderCache(Timers timers, RedlockOptions options) {
        this.timers = timers;
        this.options = options;
    }

    public Optional<String> get() {
        return current().map(Sighting::member);
    }

    /** How long ago this member first saw the present leader. */
    public Optional<Duration> age() {
        return current().map(seen -> Duration.ofNanos(timers.now() - seen.sinceNanos()));
    }

    private Optional<Sighting> current() {
        return Optional.ofNullable(sighting).filter(seen -> seen.untilNanos() - timers.now() > 0);
    }

    public void clear() {
        sighting = null;
    }

    /** Learns from a refused attempt. Our own leftover keys do not make us the leader. */
    public void learn(AttemptResult result) {
        String member = result.holder();
        if (member != null && !member.isEmpty() && !member.equals(options.memberId())) {
            long now = timers.now();
            Sighting before = sighting;
            long since = before != null && before.member().equals(member) ? before.sinceNanos() : now;
            sighting = new Sighting(member, since, now + nanosLeft(result.votes(), member));
        } else if (result.isAnswered()) {
            sighting = null; // a quorum answered and named nobody
        }
    }

    /** Adds the time for one more attempt, which will see whether the leader has extended. */
    private long nanosLeft(Votes votes, String member) {
        long millis = votes.list().stream()
                .filter(vote -> vote.answer().holder().equals(member))
                .mapToLong(vote -> vote.answer().remainingMillis())
                .max()
                .orElse(0);
        return millis * 1_000_000 + options.nodeTimeout().toNanos();
    }
}
