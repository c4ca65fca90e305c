// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.internal.config.Quorum;
import io.camelredlock.core.internal.lease.HeldLease;
import io.camelredlock.core.internal.round.QuorumFailure;
import io.camelredlock.core.internal.round.Votes;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of an attempt.
 *
 * @param lease the lease, or null
 * @param votes the votes that decided the attempt
 * @param quorum the quorum that it needed
 * @param elapsedNanos how long it took
 * @param pending describes the takeover wait that the caller had no time for, or null
 * @param avoided if the attempt gave up its grants because another one may need no takeover wait (S-A7), describes that
 *     wait; else null
 */
public record AttemptResult(
        @Nullable HeldLease lease,
        Votes votes,
        Quorum quorum,
        long elapsedNanos,
        @Nullable Supplier<TakeoverPendingException> pending,
        @Nullable Supplier<TakeoverPendingException> avoided) {

    /** The outcome of an attempt that avoided no wait. */
    public AttemptResult(
            @Nullable HeldLease lease,
            Votes votes,
            Quorum quorum,
            long elapsedNanos,
            @Nullable Supplier<TakeoverPendingException> pending) {
        this(lease, votes, quorum, elapsedNanos, pending, null);
    }

    /** Whether a quorum either granted or named a holder. */
    public boolean isAnswered() {
        return quorum.isReachedBy(votes.answered());
    }

    /** The holder that the votes name, or null. While the node list changes, a quorum of one list is enough. */
    public @Nullable String holder() {
        return votes.holder(quorum::isReachedInOneListBy);
    }

    /** Whether the attempt failed without showing that somebody else holds the lock. */
    boolean isInconclusive() {
        return avoided == null && (!isAnswered() || quorum.isReachedBy(votes.granted()));
    }

    /**
     * Whether the nodes named no common holder. Contenders may then have split the votes, so that none of them got the
     * lock.
     */
    boolean isSplit() {
        return pending == null && !isInconclusive() && holder() == null;
    }

    /**
     * Returns the exception for a caller that gives up after this attempt; null if somebody else holds the lock. Call
     * it once, because the metrics count each caller that gives up in a takeover wait.
     */
    @Nullable
    RedlockException failure(LeaseRequest request) {
        if (avoided != null) {
            return avoided.get();
        }
        if (pending != null) {
            return pending.get();
        }
        if (!isInconclusive()) {
            return null;
        }
        String note = isAnswered() ? "; a quorum agreed, but too late, or not on one fencing token" : "";
        return QuorumFailure.of("acquire of " + request.resources(), quorum, votes.list(), note);
    }
}
