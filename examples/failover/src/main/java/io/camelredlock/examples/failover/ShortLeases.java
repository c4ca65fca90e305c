// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.component.RedlockClusterService;
import java.time.Duration;

/**
 * Shortens the leases, so that the {@link Story} with all its faults takes less than a minute. Do not copy these
 * values.
 */
final class ShortLeases {

    static final Duration TTL = Duration.ofSeconds(4);
    static final Duration STEP_DOWN_MARGIN = TTL.dividedBy(5);
    static final Duration FAILING_LIMIT = Duration.ofSeconds(3);

    private ShortLeases() {}

    static void applyTo(RedlockClusterService cluster) {
        cluster.setTtl(TTL.toMillis());
        cluster.setMaxTtl(TTL.toMillis());
        cluster.setStepDownMargin(STEP_DOWN_MARGIN.toMillis());
    }
}
