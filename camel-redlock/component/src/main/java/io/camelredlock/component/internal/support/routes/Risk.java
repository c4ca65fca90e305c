// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import org.apache.camel.Route;
import org.jspecify.annotations.Nullable;

/**
 * A harm that a check has found in a route, with its cure. Neither text ends with a full stop.
 *
 * @param harm continues a sentence whose subject is the route
 * @param other the route that is at risk, unless that is the checked one
 */
public record Risk(
        FindingId id, String harm, String cure, @Nullable Route other) {

    public Risk(FindingId id, String harm, String cure) {
        this(id, harm, cure, null);
    }

    /**
     * Files the risk under another route, such as a called one. That gets one finding, however many routes report it.
     */
    public Risk about(Route route) {
        return new Risk(id, harm, cure, route);
    }

    /** Puts words before the harm. */
    public Risk after(String opening) {
        return new Risk(id, opening + harm, cure, other);
    }

    @Override
    public String toString() {
        return harm + ". " + cure;
    }
}
