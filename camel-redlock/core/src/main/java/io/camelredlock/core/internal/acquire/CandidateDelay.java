// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.internal.round.NodeGroup;
import java.util.concurrent.TimeUnit;

/**
 * Lets the other candidates go first when a leader's keys expire, if this member would have a takeover wait (S-A9). A
 * member that returns from an outage would otherwise win the keys, and sit out its wait beside a follower that could
 * lead at once.
 */
public final class CandidateDelay {

    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private CandidateDelay() {}

    /** Returns how long after the expiry this member tries, if the keys expire so many nanoseconds from now. */
    public static long nanos(NodeGroup nodes, long untilExpiryNanos) {
        if (nodes.options().takeover().alwaysWaits()) {
            return 0; // The others have the same wait.
        }
        boolean wouldWait = nodes.trust()
                .histories()
                .delay()
                .filter(wait -> wait.remaining().toNanos() > untilExpiryNanos)
                .isPresent();
        return wouldWait ? Math.min(nodes.timeout().toNanos(), LONGEST_NANOS) : 0;
    }
}
