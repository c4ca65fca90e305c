// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Routes for which the drains of all namespaces wait while the context stops. The drains share each reading, so that a
 * round of their polls reads each route once. Thread-safe.
 */
final class SharedWatch {

    private final List<WatchedRoute> routes;
    private @Nullable Reading latest;

    SharedWatch(List<WatchedRoute> routes) {
        this.routes = routes;
    }

    /** Returns a reading that is newer than the caller's previous one. */
    @SuppressWarnings("ReferenceEquality") // two equal readings may be of different times
    synchronized Reading after(@Nullable Reading previous) {
        if (latest == null || latest == previous) {
            latest = Reading.of(routes);
        }
        return latest;
    }
}
