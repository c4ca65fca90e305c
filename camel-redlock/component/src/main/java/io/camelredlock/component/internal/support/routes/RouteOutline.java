// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.Endpoint;
import org.apache.camel.Route;
import org.apache.camel.util.StringHelper;

/**
 * A route and its steps, as the checks read them to warn that it can lose, repeat or hold up work. Every finding is a
 * function of this.
 *
 * @param root the route itself as a step
 * @param mayTakeLeases false if no step of the context takes one, so that there is no need to follow calls
 */
public record RouteOutline(Route route, OutlineStep root, boolean mayTakeLeases) {

    private static final StepSearch LEASES = StepSearch.anywhere(OutlineStep::takesLease);

    /** Whether the route takes a lock, a permit or a key, also in a called route or in a copy of the exchange. */
    public boolean takesLeases() {
        return hasKeyOfFile() || (mayTakeLeases && LEASES.findsFrom(root));
    }

    /**
     * Whether the step sends to the broker from which the route consumes. Its producer joins the consumer's transaction
     * if both have the same connection factory.
     */
    public boolean sendsToOwnBroker(OutlineStep step) {
        Endpoint source = EndpointInspector.sourceOf(route.getEndpoint());
        List<Object> brokers = brokersOf(step);
        return brokers.contains(StringHelper.before(source.getEndpointUri(), ":"))
                || brokerOf(source).anyMatch(brokers::contains);
    }

    /** Returns the connection factory of each target that has one, and the scheme of each that has no endpoint. */
    public static List<Object> brokersOf(OutlineStep step) {
        return step.targets.stream()
                .flatMap(target -> target.endpoint() == null
                        ? Stream.of(StringHelper.before(target.uri(), ":", ""))
                        : brokerOf(target.endpoint()))
                .toList();
    }

    private static Stream<Object> brokerOf(Endpoint endpoint) {
        return Stream.ofNullable(EndpointInspector.option(endpoint, "connectionFactory"));
    }

    private boolean hasKeyOfFile() {
        return Stream.of("idempotentRepository", "inProgressRepository")
                .anyMatch(name -> EndpointInspector.option(route.getEndpoint(), name) instanceof FeatureMarkers.Keys);
    }
}
