// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.config;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.internal.time.LeaseValidity;
import java.time.Duration;

/**
 * The safety margins for clocks that run at different rates (S-L2). A holder stops using its lease shortly before the
 * ttl ends, because a node with a faster clock expires the keys early. Stateless.
 */
public final class ClockDriftMargins {

    private ClockDriftMargins() {}

    /** The part of this ttl that a holder does not use. Classic Redlock derives it from the ttl itself. */
    public static Duration drift(RedlockOptions options, Duration ttl) {
        return options.takeover().mayWait() ? options.drift() : LeaseValidity.drift(ttl, options.driftFactor());
    }

    /** How far a fencing token may be ahead of a node's clock or behind it (S-F1). */
    public static Duration fencingSlack(RedlockOptions options) {
        return options.longestMaxTtl().dividedBy(8);
    }
}
