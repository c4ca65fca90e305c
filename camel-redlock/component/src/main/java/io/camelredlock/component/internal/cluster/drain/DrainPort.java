// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import java.time.Duration;

/**
 * Everything that a {@link LeadershipDrain} asks of the election and of Camel. No method but {@link #review} blocks.
 */
public interface DrainPort {

    String namespace();

    /** Whether the lease lasts, which it also does while a term drains. */
    boolean holdsLease();

    /** Lets the lease expire, because work still runs. */
    void abandon();

    /** Says why the term ends, for the log. */
    default String describe(DrainReason reason) {
        return reason.text;
    }

    /** Lets the election correct a reading of the work, so that the drain gives up on work that is stuck. May block. */
    default RouteWorkSnapshot review(RouteWorkSnapshot reading) {
        return reading;
    }

    void tellListeners();

    /** Whether all listeners have seen all changes and have returned. */
    boolean areListenersSettled();

    Duration shutdownTimeout();

    /** The longest pause between two polls of a drain. */
    Duration pollPeriod();

    long nanos();
}
