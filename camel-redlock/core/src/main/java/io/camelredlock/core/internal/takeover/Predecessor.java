// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import io.camelredlock.core.internal.time.Validity;

/**
 * The server that a node's present server replaced. It may still be writable, so other clients may still get its votes (S-D3, S-M9).
 * Not thread-safe.
 */
final class Predecessor {

    static final String BY_MANDATE = "a previous master may still have a mandate";
    static final String BY_ADDRESS =
            "it replaced another server, which other clients may use until their address follows;"
                    + " to shorten this wait, lower addressLag (60 s by default) or maxTtl";

    private String reason = "";
    private boolean exists;
    private long endNanos;

    /** The end never moves back: a restart of the new server does not stop the old one. */
    void supportsLeasesUntil(long nanos, String why) {
        reason = why;
        endNanos = exists ? Validity.later(endNanos, nanos) : nanos;
        exists = true;
    }

    long remainingNanos(long nowNanos) {
        return exists ? Math.max(0, endNanos - nowNanos) : 0;
    }

    /** Lowers the trust in a grant that was requested while the predecessor could support a lease. */
    GrantTrust limit(GrantTrust trust, long sentNanos) {
        return remainingNanos(sentNanos) > 0 ? trust.withPredecessor(endNanos, reason) : trust;
    }
}
