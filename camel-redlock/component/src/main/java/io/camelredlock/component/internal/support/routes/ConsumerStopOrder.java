// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.HiddenRouteOptions;
import io.camelredlock.component.internal.support.camel.NamespacePolicy;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.camel.DelegateEndpoint;
import org.apache.camel.Endpoint;
import org.apache.camel.Route;

/**
 * Decides whether a {@code master:} route has {@code stopConsumerFirst}: at an orderly change of leader, its consumer
 * stops before its steps, so that the running exchanges can finish. The drain acts on that, and a finding reports the
 * routes that would need it.
 *
 * <p>The choice of a RedlockLeadershipPolicy comes first. Without one it is on, with these exceptions:
 *
 * <ul>
 *   <li>A server, whose stop closes the connections on which its clients wait. It would book a request without a reply.
 *   <li>A WebSocket, whose connection belongs to its endpoint, and would go on feeding the route.
 *   <li>A nested {@code master:}, whose stop would stop the steps.
 *   <li>A route that defers its shutdown.
 *   <li>A route that collects items, because those outlast the exchanges that the consumer waits for.
 * </ul>
 */
public final class ConsumerStopOrder {

    private static final StepSearch COLLECTORS = StepSearch.anywhere(step -> step.is("aggregate", "resequence"));

    private ConsumerStopOrder() {}

    public static boolean isFirst(Route route, boolean isServer) {
        return choiceFor(route).orElseGet(() -> !isServer && isFirstByDefault(route));
    }

    /** Whether our own consumer runs the route. That of camel-master always stops the steps with the source. */
    public static boolean canBeFirst(Route route) {
        return EndpointInspector.withoutInterceptors(route.getEndpoint()) instanceof FeatureMarkers.Led;
    }

    /** Whether the application has set the option to true. */
    public static boolean isFirstByChoice(Route route) {
        return choiceFor(route).orElse(false);
    }

    private static Optional<Boolean> choiceFor(Route route) {
        return route.getRoutePolicyList().stream()
                .flatMap(policy -> policy instanceof NamespacePolicy ours
                        ? ours.chosenStopConsumerFirst().stream()
                        : Stream.empty())
                .reduce(Boolean::logicalOr);
    }

    private static boolean isFirstByDefault(Route route) {
        Endpoint from = EndpointInspector.withoutInterceptors(route.getEndpoint());
        return canBeFirst(route)
                && !(from instanceof DelegateEndpoint master && RouteNamespaces.isMaster(master.getEndpoint()))
                && !EndpointInspector.isOf(from, "vertx.websocket")
                && !HiddenRouteOptions.defersStop(route)
                && RouteOutlines.of(route.getCamelContext())
                        .find(route)
                        .filter(outline -> !COLLECTORS.findsFrom(outline.root()))
                        .isPresent();
    }
}
