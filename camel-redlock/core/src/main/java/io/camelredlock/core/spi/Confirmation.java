// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

import java.time.Duration;

/**
 * The latest check that the answering server is still the master. A new leader needs one, because the previous leader
 * may have kept its term on another server (S-Y1). Immutable.
 *
 * @param checkedNanos the engine's ticker when that check began
 * @param lag for how long after a fail-over a check may still find the replaced master
 * @param obstacle why a leader must not keep its term on another server (S-Y3), in words an operator can act on; empty
 *     if it may
 * @param rollCallObstacle the same for signing in a roll call (S-P4)
 */
public record Confirmation(long checkedNanos, Duration lag, String obstacle, String rollCallObstacle) {

    /** Creates a confirmation that allows no roll call. */
    public Confirmation(long checkedNanos, Duration lag, String obstacle) {
        this(checkedNanos, lag, obstacle, "the node does not compare the takeover modes of the members");
    }
}
