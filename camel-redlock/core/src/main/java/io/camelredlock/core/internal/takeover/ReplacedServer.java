// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import io.camelredlock.core.internal.time.LeaseValidity;

/**
 * The server that a node's present server replaced. It may still be writable, so other clients may still get its votes
 * (S-D3, S-M9). Not thread-safe.
 */
final class ReplacedServer {

    static final String BY_MANDATE = "an earlier master may still serve locks";
    static final String BY_ADDRESS =
            "other members may use an earlier master until its address has moved; a lower addressLag shortens the wait";

    private String reason = "";
    private boolean exists;
    private long endNanos;

    /**
     * Records until when leases may rely on the replaced server. That time never moves back: a restart of the new
     * server does not stop the old one.
     */
    void supportsLeasesUntil(long nanos, String why) {
        reason = why;
        endNanos = exists ? LeaseValidity.later(endNanos, nanos) : nanos;
        exists = true;
    }

    /** Lowers the trust in a grant that was requested while the predecessor could support a lease. */
    GrantTrust limit(GrantTrust trust, long sentNanos) {
        return exists && endNanos - sentNanos > 0 ? trust.withPredecessor(endNanos, reason) : trust;
    }
}
