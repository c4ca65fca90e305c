// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import java.util.List;
import java.util.stream.Stream;

/**
 * Whether some routes have work at one moment. A drain decides by it whether to wait, to release the lease, or to leave
 * the lease to expire.
 *
 * @param waitsFor what keeps the first few of them busy, in words for operators
 */
public record RouteWorkSnapshot(Activity activity, List<String> waitsFor) {

    /** The state of the work in a route. A later constant outweighs an earlier one. */
    public enum Activity {
        /** No exchange is running, and none can start. */
        QUIET,
        /** An exchange is running or can start. */
        BUSY,
        /** An exchange is running, but Camel's timeout has passed. */
        FORCED
    }

    public static final RouteWorkSnapshot QUIET = new RouteWorkSnapshot(Activity.QUIET, List.of());

    private static final int MOST_NAMED = 5;

    RouteWorkSnapshot and(RouteWorkSnapshot other) {
        return other.activity == Activity.QUIET
                ? this
                : new RouteWorkSnapshot(
                        activity.compareTo(other.activity) > 0 ? activity : other.activity,
                        Stream.concat(waitsFor.stream(), other.waitsFor.stream())
                                .limit(MOST_NAMED)
                                .toList());
    }
}
