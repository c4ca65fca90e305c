// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import java.time.Duration;

/**
 * The state of one node, for operators. Immutable.
 *
 * @param name the address
 * @param condition {@code ok}, or why the node does not vote
 * @param doubt why a lock that needs its vote has a takeover wait; empty if none has, and with {@link Takeover#CLASSIC}
 * @param doubtfulFor how long that reason lasts; zero if there is none, or if it does not pass by itself
 * @param remark a warning that does not affect the vote, such as clients with different options; or empty
 */
public record NodeReport(String name, String condition, String doubt, Duration doubtfulFor, String remark) {

    /** Returns whether the node votes and its grants cause no takeover wait. */
    public boolean isWell() {
        return condition.equals("ok") && doubt.isEmpty();
    }
}
