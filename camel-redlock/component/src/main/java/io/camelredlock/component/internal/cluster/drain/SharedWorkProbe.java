// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the work of the routes for which the drains of all namespaces wait while the context stops. The drains share
 * each reading, so that a round of their polls reads each route once. Thread-safe.
 */
final class SharedWorkProbe {

    private final List<RouteWorkProbe> routes;
    private final boolean costly;
    private volatile @Nullable RouteWorkSnapshot latest;

    SharedWorkProbe(List<RouteWorkProbe> routes) {
        this.routes = routes;
        this.costly = routes.stream().anyMatch(RouteWorkProbe::isCostlyToRead);
    }

    boolean isCostlyToRead() {
        return costly;
    }

    /** Returns a reading that is newer than the caller's previous one. Takes no lock, because a consumer may block. */
    @SuppressWarnings("ReferenceEquality") // two equal readings may be of different times
    RouteWorkSnapshot after(@Nullable RouteWorkSnapshot previous) {
        RouteWorkSnapshot reading = latest;
        if (reading == null || reading == previous) {
            reading = RouteWorkProbe.readAll(routes);
            latest = reading;
        }
        return reading;
    }
}
