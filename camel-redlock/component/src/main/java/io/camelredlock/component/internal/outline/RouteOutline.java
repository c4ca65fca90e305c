// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outline;

import io.camelredlock.component.internal.camel.EndpointInspector;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.Route;

/**
 * A route and its steps. Every finding is a function of this.
 *
 * @param root the route itself as a step
 * @param mayTakeLeases false if no step of the context takes one, so that there is no need to follow calls
 */
public record RouteOutline(Route route, OutlineStep root, boolean mayTakeLeases) {

    /** Returns the steps that take a lock or a permit, also those of called routes and of copies of the exchange. */
    public List<OutlineStep> locks() {
        return mayTakeLeases
                ? root.reach(step -> true).stream().filter(OutlineStep::isLock).toList()
                : List.of();
    }

    private boolean takesLeases() {
        return hasKeyOfFile()
                || (mayTakeLeases && root.reach(step -> true).stream().anyMatch(OutlineStep::takesLease));
    }

    /**
     * Returns the steps that take a lock, permit or key or may run under one, also those of called routes. Dead
     * letter routes count from their own first lease.
     */
    public List<OutlineStep> underLease() {
        return takesLeases() ? flow().underLease() : List.of();
    }

    /** Returns the steps at which an exchange may have a lease that stays held unless Camel completes that exchange. */
    public List<OutlineStep> awaitingCompletion() {
        return takesLeases() ? flow().awaitingCompletion() : List.of();
    }

    private LeaseFlowAnalysis flow() {
        return new LeaseFlowAnalysis(route.getCamelContext(), root, hasKeyOfFile());
    }

    private boolean hasKeyOfFile() {
        return Stream.of("idempotentRepository", "inProgressRepository")
                .anyMatch(name -> EndpointInspector.option(route.getEndpoint(), name) instanceof FeatureMarkers.Keys);
    }
}
