// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.Processor;
import org.apache.camel.Route;
import org.apache.camel.processor.aggregate.AggregateProcessor;
import org.apache.camel.spi.ShutdownAware;

/**
 * The messages that the steps of a route hold beyond their exchanges, as an aggregator or a wire tap does. Thread-safe.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
final class HeldMessages {

    private final Route route;
    private final List<ShutdownAware> steps;
    private final Map<AggregateProcessor, Boolean> forces = new ConcurrentHashMap<>();

    HeldMessages(Route route) {
        this.route = route;
        steps = route.getServices().stream()
                .filter(service -> service instanceof Processor && service instanceof ShutdownAware)
                .map(ShutdownAware.class::cast)
                .toList();
    }

    boolean hasAggregator() {
        return steps.stream().anyMatch(AggregateProcessor.class::isInstance);
    }

    /** Counts what an orderly stop must deliver. Camel's own count omits the groups that are being delivered. */
    int count() {
        int count = 0;
        for (ShutdownAware step : steps) {
            count += step.getPendingExchangesSize();
            if (step instanceof AggregateProcessor aggregator) {
                count += groupsToForce(aggregator).size() + aggregator.getInProgressCompleteExchanges();
            }
        }
        return count;
    }

    /** Delivers the groups of the aggregators with {@code forceCompletionOnStop}. May block until they are done. */
    void forceCompletion() {
        for (ShutdownAware step : steps) {
            if (step instanceof AggregateProcessor aggregator) {
                groupsToForce(aggregator).forEach(aggregator::forceCompletionOfGroup);
            }
        }
    }

    private Set<String> groupsToForce(AggregateProcessor aggregator) {
        Set<String> groups = forces.computeIfAbsent(aggregator, first -> RouteFlags.forcesCompletion(route, first))
                ? aggregator.getAggregationRepository().getKeys()
                : null;
        return groups == null ? Set.of() : groups;
    }
}
