// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.routes;

import io.camelredlock.testkit.FaultProxy;
import java.time.Duration;

/** A link that is so slow that a time, divided by {@link #ROUND_TRIP}, counts the round trips. */
public final class DistantLink {

    public static final Duration ROUND_TRIP = Duration.ofMillis(40);

    private DistantLink() {}

    /**
     * Call this before a client connects, because a member sizes its pipeline by the quickest reply on its connection.
     */
    public static FaultProxy of(FaultProxy proxy) {
        proxy.delay(ROUND_TRIP.dividedBy(2));
        return proxy;
    }
}
