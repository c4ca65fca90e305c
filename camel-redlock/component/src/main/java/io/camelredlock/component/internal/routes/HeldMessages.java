// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import java.util.List;
import java.util.Set;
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

    private final List<ShutdownAware> steps;

    HeldMessages(Route route) {
        steps = route.getServices().stream()
                .filter(service -> service instanceof Processor && service instanceof ShutdownAware)
                .map(ShutdownAware.class::cast)
                .toList();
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

    private static Set<String> groupsToForce(AggregateProcessor aggregator) {
        Object forces = PrivateFields.read(aggregator, AggregateProcessor.class.getName(), "forceCompletionOnStop");
        Set<String> groups = Boolean.TRUE.equals(forces)
                ? aggregator.getAggregationRepository().getKeys()
                : null;
        return groups == null ? Set.of() : groups;
    }
}
