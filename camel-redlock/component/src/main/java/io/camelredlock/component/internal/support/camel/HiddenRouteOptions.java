// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.apache.camel.Route;
import org.apache.camel.processor.aggregate.AggregateProcessor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The options of a route's definition that the running route does not show, or has overwritten. Drains and findings
 * need them, for example to know whether an aggregator must deliver its open groups when a term ends. The package
 * {@code outline} reads them from the definition.
 *
 * @param defersStop whether the application has chosen {@code ShutdownRoute.Defer}, which we give to every
 *     {@code master:} route
 * @param forcing by the id of each aggregator, whether it has forceCompletionOnStop; lacks those that cannot be read
 * @param resequencerPause the longest {@code deliveryAttemptInterval} of its stream resequencers
 */
public record HiddenRouteOptions(
        boolean autoStartup, boolean defersStop, Map<String, Boolean> forcing, Duration resequencerPause) {

    private static final Logger LOG = LoggerFactory.getLogger(HiddenRouteOptions.class);
    private static final Map<Route, HiddenRouteOptions> READ = Collections.synchronizedMap(new WeakHashMap<>());

    public void attachTo(Route route) {
        READ.put(route, this);
    }

    static HiddenRouteOptions of(Route route) {
        return READ.getOrDefault(route, new HiddenRouteOptions(true, false, Map.of(), Duration.ZERO));
    }

    public static boolean defersStop(Route route) {
        return of(route).defersStop;
    }

    public static Duration resequencerPause(Route route) {
        return of(route).resequencerPause;
    }

    /** Whether the aggregator is known to lack forceCompletionOnStop. */
    public static boolean lacksForcedCompletion(Route route, AggregateProcessor aggregator) {
        return Boolean.FALSE.equals(of(route).forcing.get(aggregator.getId()));
    }

    /** Whether the aggregator has forceCompletionOnStop. Warns if that is unknown. */
    public static boolean forcesCompletion(Route route, AggregateProcessor aggregator) {
        Boolean forces = of(route).forcing.get(aggregator.getId());
        if (forces == null) {
            LOG.warn(
                    "Cannot tell whether the aggregator {} of route {} has forceCompletionOnStop, so its open groups"
                            + " are not delivered when the leadership ends. Give that option a plain true or false",
                    aggregator.getId(),
                    route.getRouteId());
        }
        return Boolean.TRUE.equals(forces);
    }
}
