// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Resource;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.TakeoverDelay;
import io.camelredlock.core.internal.takeover.GrantTrust;
import io.camelredlock.core.internal.takeover.NodeHistories;
import io.camelredlock.core.internal.takeover.TakeoverRule;
import io.camelredlock.core.internal.time.SteadyClock;
import io.camelredlock.core.spi.Confirmation;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Vote;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Makes a new leader confirm that its server is still the master. That lets a leader outlast a fail-over of its only
 * node (S-Y). Thread-safe.
 *
 * <p>The promoted replica has the leader's key, so the leader goes on extending it there. The old master may still be
 * writable: the key expires on it, and a member that has not noticed the fail-over can take it. That member follows a
 * leader that did not release, so it first checks that its server is still the master. The leader moves before its
 * lease ends, and the check comes after that end. Either the leader has not moved, or the check finds the fail-over.
 *
 * <p>The node dates the checks, and reports them as a {@link Confirmation} with each reply. Without one, these rules
 * change nothing.
 */
public final class MasterConfirmations {

    /** The rules cover one node. With several, a quorum carries a leader through the fail-over of one. */
    private static final int NODE = 0;

    private static final String IN_DOUBT = ": this member cannot rule out an earlier leader on another server."
            + " That is usual at the first start on a Redis, and after a fail-over, a restart or a leader's crash. ";

    private static final String EVICTED = " Redis has evicted keys, perhaps those of that leader."
            + " If this wait recurs, set its maxmemory-policy to volatile-lru or noeviction, and use a keyPrefix."
            + " A new keyPrefix forgets finished work, and gives a rolling deployment two leaders, so stop all members first.";

    private final NodeHistories histories;
    private final TakeoverRule rule;
    private final SteadyClock time;

    /**
     * After a takeover wait, the next leader may have to wait too, until the server has been confirmed as the master
     * later than this.
     */
    private volatile OptionalLong unsettledUntil = OptionalLong.empty();

    MasterConfirmations(NodeHistories histories, TakeoverRule rule, SteadyClock time) {
        this.histories = histories;
        this.rule = rule;
        this.time = time;
    }

    /**
     * The confirmation that comes with a vote on a leadership. Locks have none, because they end with the fail-over.
     */
    public Optional<Confirmation> of(LeaseRequest request, @Nullable Vote vote) {
        Optional<Confirmation> check =
                vote == null ? Optional.empty() : of(vote.answer().evidence());
        return check.isPresent() && isLeadership(request) ? check : Optional.empty();
    }

    private Optional<Confirmation> of(Evidence shown) {
        return rule.quorum().nodes() == 1 ? shown.mandate().confirmation() : Optional.empty();
    }

    static boolean isLeadership(LeaseRequest request) {
        return request.resources().stream().anyMatch(resource -> resource.space() == Resource.Space.LEADERSHIP);
    }

    /**
     * Lengthens the takeover wait of a new leader, or begins one, so that a check of the master after that wait finds
     * any earlier fail-over (S-Y1).
     */
    public OptionalLong waitEnd(LeaseRequest request, Votes votes, OptionalLong takeoverEnd) {
        Vote grant = votes.of(NODE);
        if (grant == null
                || grant.kind() != Vote.Kind.GRANTED
                || of(request, grant).isEmpty()) {
            return takeoverEnd;
        }
        OptionalLong end = lengthen(takeoverEnd, time.of(grant.answer().evidence()));
        end.ifPresent(nanos -> unsettledUntil = OptionalLong.of(nanos + rule.waitNanos()));
        return end;
    }

    private OptionalLong lengthen(OptionalLong takeoverEnd, Evidence shown) {
        if (takeoverEnd.isEmpty() && isSettled(shown)) {
            return takeoverEnd;
        }
        return OptionalLong.of(takeoverEnd.orElseGet(time::notBehind)
                + of(shown).orElseThrow().lag().toNanos());
    }

    /** Whether every earlier term had been released or had ended while the server was still known to be the master. */
    private boolean isSettled(Evidence shown) {
        return histories.isSettled(NODE, shown, masterNanos(of(shown).orElseThrow()));
    }

    /** The latest time at which the server is known to have been the master. */
    private long masterNanos(Confirmation check) {
        return checkBeganNanos(check) - check.lag().toNanos();
    }

    /**
     * Whether a check that the server is still the master has begun since the end of the wait. Only then may the new
     * leader begin (S-Y1).
     */
    public boolean isCheckedSince(long waitEndNanos, LeaseRequest request, Votes minted) {
        return of(request, minted.of(NODE))
                .map(check -> checkBeganNanos(check) - waitEndNanos >= 0)
                .orElse(true);
    }

    /**
     * Returns for how long after a fail-over a check may still find the old master, as these votes report it; zero if
     * they report nothing.
     */
    public Duration lag(LeaseRequest request, Votes votes) {
        return of(request, votes.of(NODE)).map(Confirmation::lag).orElse(Duration.ZERO);
    }

    /** Returns when the check of the master began, or a little earlier, on the clock that measures takeover waits. */
    private long checkBeganNanos(Confirmation check) {
        return check.checkedNanos() - time.ticker().doubtfulNanos();
    }

    /** How long the holder that these votes name still has to wait, if it has only just taken the key. */
    public long holderWaitNanos(LeaseRequest request, Votes votes) {
        Vote held = votes.of(NODE);
        if (held == null || of(request, held).isEmpty()) {
            return 0;
        }
        long nowNanos = time.notBehind();
        GrantTrust[] trust = {histories.judge(NODE, held.answer())};
        OptionalLong end = lengthen(
                rule.waitEnd(trust, () -> nowNanos), time.of(held.answer().evidence()));
        return Math.max(0, end.orElse(nowNanos) - nowNanos);
    }

    /**
     * Whether the member that both votes name may have lost the key in between, and taken it again. A fail-over alone
     * keeps the key.
     */
    public boolean mayBeNewTerm(LeaseRequest request, Votes earlier, Votes later) {
        Vote before = earlier.of(NODE);
        Vote held = later.of(NODE);
        if (before == null || held == null || of(request, held).isEmpty()) {
            return false;
        }
        TakeoverCause cause = histories.judge(NODE, held.answer()).cause();
        return cause == TakeoverCause.RESTART
                || cause == TakeoverCause.FLUSH
                || before.answer().evidence().unreleasedEndMillis()
                        != held.answer().evidence().unreleasedEndMillis();
    }

    /** Returns the wait that a new leader would have now even after an orderly stop, beyond the wait of every lock. */
    public Optional<TakeoverDelay> delay() {
        Evidence last = histories.last(NODE);
        long newDataNanos = rule.hasRollCall() ? histories.newDataLeftNanos(NODE, time.notAhead()) : 0;
        if (newDataNanos > 0 && histories.voting().get(NODE)) { // The roll call ends this wait only for locks.
            return of(last).map(check -> describe(check.lag().plusNanos(newDataNanos)));
        }
        OptionalLong until = unsettledUntil;
        return of(last).filter(
                        check -> !check.lag().isZero() && histories.voting().get(NODE))
                .filter(check -> (until.isPresent() && checkBeganNanos(check) - until.getAsLong() < 0)
                        || !isSettled(last.withUnreleasedEnd(0)))
                .map(check -> describe(check.lag()));
    }

    /** Describes the wait of a new leader that only has to confirm that its server is still the master (S-Y1). */
    public TakeoverDelay describe(Duration left) {
        Evidence last = histories.last(NODE);
        boolean hasLag = of(last).filter(check -> !check.lag().isZero()).isPresent();
        String effect = left.toMillis() == 0
                ? "A new leader first checks that its server is still the master."
                : "A new leader waits " + left.toMillis() + " ms and then checks that its server is still the master."
                        + (hasLag ? " To shorten such waits, lower addressLag and keep a replica connected." : "");
        String message = "Node " + histories.report().get(NODE).name() + IN_DOUBT + effect;
        boolean mayBeEvicted = of(last).filter(check -> histories.mayHaveEvictedTerm(NODE, last, masterNanos(check)))
                .isPresent();
        return new TakeoverDelay(
                TakeoverCause.UNCONFIRMED_MASTER, left, false, mayBeEvicted ? message + EVICTED : message);
    }

    /** Why a leader would lose its term if the node failed over now; empty if it would keep it. */
    public String obstacle() {
        if (!histories.voting().get(NODE)) {
            return "the node does not vote";
        }
        String obstacle =
                of(histories.last(NODE)).map(Confirmation::obstacle).orElse("the node does not confirm its master");
        return obstacle.isEmpty() ? histories.warningAboutName(NODE).orElse("") : obstacle;
    }
}
