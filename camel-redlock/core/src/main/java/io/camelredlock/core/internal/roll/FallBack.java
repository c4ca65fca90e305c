// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.roll;

import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.internal.takeover.NodeHistories;
import io.camelredlock.core.internal.time.LeaseValidity;
import io.camelredlock.core.internal.time.SteadyClock;
import io.camelredlock.core.spi.Confirmation;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Mandate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The wait after which a member admits itself, if no other member does and no roll call ends (S-P6). After it, no
 * earlier lease and no other roll call can still run. All times are on the clock of the waits. Guarded by the lock of
 * {@link RollCall}.
 *
 * <p>The wait is the longest of three. The node's data may be <i>new</i>. A silent member may only be paused, and is
 * <i>unaware</i> of this one. And the server may have been <i>replaced</i> by a replica that it lacks (S-J8). The wait
 * is over only with a check of the master that began after it.
 */
final class FallBack {

    private static final String EVICTED = "Redis evicts keys, and may have evicted the list of members."
            + " If this wait recurs, set its maxmemory-policy to volatile-lru or noeviction";

    private static final String REPLACED = "Redis lacks a replica, to which the silent members may have moved";

    private static final String MOVED =
            "other members may use an earlier master until its address has moved; a lower addressLag shortens the wait";

    private final NodeHistories histories;
    private final SteadyClock time;
    private final long holdNanos;
    private MemberSilences silences = new MemberSilences();
    private Confirmation check = new Confirmation(0);
    private int recordedReplicas;
    private long firstReplyNanos;

    /** Why another server may still have holders; empty if nothing suggests that. */
    private String predecessor = "";

    /** Why the node may have lost an earlier roll; empty if it has lost no key lately. */
    private Optional<TakeoverCause> lossOfRoll = Optional.empty();

    FallBack(NodeHistories histories, SteadyClock time, long holdNanos) {
        this.histories = histories;
        this.time = time;
        this.holdNanos = holdNanos;
    }

    /** Like any newcomer, a member whose line has lapsed goes by the dates of its first roll (S-P7). */
    void startOver() {
        silences = new MemberSilences();
    }

    /** The node has answered the member's first call on its present data. */
    void begin() {
        firstReplyNanos = time.notBehind();
    }

    void checked(Confirmation latest, Evidence shown) {
        check = latest;
        Mandate mandate = shown.mandate();
        predecessor = mandate.suspicion().isEmpty() && !mandate.predecessorLag().isZero() ? MOVED : mandate.suspicion();
        lossOfRoll = histories.doubtAboutRoll(0, time.of(shown), masterNanos());
    }

    void read(RollCallList roll, Evidence shown) {
        recordedReplicas = roll.mostReplicas();
        silences.saw(roll, time.notBehind(), date -> histories.leastAgeNanos(0, date, shown));
    }

    /** Lets the lines of processes that have ended on this machine count as run out from now on (S-J9). */
    void lookForEndedProcesses() {
        silences.sawEnded(LocalProcesses::hasEnded, time.notBehind() - holdNanos);
    }

    MemberSilences silences() {
        return silences;
    }

    boolean isOver() {
        return leftNanos(masterNanos()) == 0;
    }

    /** How long it takes until a check of the master can end the wait. */
    long leftNanos() {
        return leftNanos(time.notAhead() - check.lag().toNanos());
    }

    boolean hasJustBegun() {
        return time.notAhead() - firstReplyNanos < holdNanos;
    }

    boolean waitsForUnawareMembers() {
        return unawareLeftNanos(time.notAhead()) > 0;
    }

    boolean waitsForNewData() {
        return histories.newDataLeftNanos(0, time.notAhead()) > 0;
    }

    /** Names an unusual cause of the wait; else empty. */
    String reason() {
        long nanos = time.notAhead() - check.lag().toNanos();
        if (replacedLeftNanos(nanos) > 0) {
            return REPLACED;
        }
        if (lossOfRoll.equals(Optional.of(TakeoverCause.EVICTION)) && lostLinesLeftNanos(nanos) > 0) {
            return EVICTED;
        }
        return waitsForNewData() ? predecessor : "";
    }

    /** The latest time at which the server is known to have been the master. */
    private long masterNanos() {
        return check.checkedNanos()
                - time.ticker().doubtfulNanos()
                - check.lag().toNanos();
    }

    private long leftNanos(long nanos) {
        return Collections.max(
                List.of(0L, histories.newDataLeftNanos(0, nanos), unawareLeftNanos(nanos), replacedLeftNanos(nanos)));
    }

    /**
     * For how long after this time a member that has not read this one's line could still end a roll call without it.
     * The fail-over may be yet to come, so no check of the master shortens this wait.
     */
    private long unawareLeftNanos(long nanos) {
        return Math.max(lineLeftNanos(silences.lastLivingNanos(), nanos), lostLinesLeftNanos(nanos));
    }

    /**
     * The silent members may have signed on the replica that the server lacks. They fell silent before that, so the
     * wait counts from their last call, and does not begin anew for each process (S-J8).
     */
    private long replacedLeftNanos(long nanos) {
        if (check.suspectLag().isZero() || check.replicas() >= recordedReplicas) {
            return 0;
        }
        long early = nanos - check.suspectLag().toNanos();
        return Math.max(lineLeftNanos(silences.lastAdmittedNanos(), early), lostLinesLeftNanos(early));
    }

    private long lostLinesLeftNanos(long nanos) {
        return lossOfRoll.isEmpty() ? 0 : lineLeftNanos(OptionalLong.of(silences.rollSinceNanos()), nanos);
    }

    private long lineLeftNanos(OptionalLong lastCall, long nanos) {
        return lastCall.isEmpty()
                ? 0
                : LeaseValidity.earlier(lastCall.getAsLong(), firstReplyNanos) + holdNanos - nanos;
    }
}
