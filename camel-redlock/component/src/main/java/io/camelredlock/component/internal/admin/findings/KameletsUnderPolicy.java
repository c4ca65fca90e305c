// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import io.camelredlock.component.internal.support.routes.StepSearch;
import io.camelredlock.component.internal.support.routes.StepUris;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.camel.Route;
import org.apache.camel.component.kamelet.KameletEndpoint;

/**
 * Finds a Kamelet that a ClusteredRoutePolicy does not start and stop with its user's route, because Camel makes a
 * route of its own from each Kamelet. Camel also invents the id of that route, so the finding goes to the
 * application's.
 */
final class KameletsUnderPolicy {

    private static final Risk ON_FOLLOWERS = new Risk(
            FindingId.KAMELET_RUNS_ON_FOLLOWERS,
            "begins with a Kamelet, whose source runs on every member despite the ClusteredRoutePolicy, so followers lose or repeat its items",
            "Remove the policy, and put master: into the from of the Kamelet");

    private static final StepSearch CALLS =
            StepSearch.anywhere(step -> step.targets.stream().anyMatch(StepUris::isKamelet));

    private KameletsUnderPolicy() {}

    static List<Risk> of(RouteOutline outline) {
        Route route = outline.route();
        List<Risk> risks = new ArrayList<>();
        if (isUnderPolicy(route)
                && kameletOf(route)
                        .filter(kamelet -> !RouteNamespaces.stopsWithLeadership(kamelet))
                        .isPresent()) {
            risks.add(ON_FOLLOWERS);
        }
        RouteOutlines outlines = RouteOutlines.of(route.getCamelContext());
        outlines.newlyCalledUnderPolicy(
                        outline, KameletsUnderPolicy.class, step -> step.is("route") || CALLS.findsFrom(step))
                .filter(KameletsUnderPolicy::isUnderPolicy)
                .forEach(called -> risks.add(stopsFirst(called)));
        return risks;
    }

    private static boolean isUnderPolicy(Route route) {
        return EndpointInspector.isOf(route.getEndpoint(), "kamelet") && RouteNamespaces.stopsByPolicy(route);
    }

    /**
     * Returns the route of the Kamelet that feeds this one. A supervising controller hides it from the context at
     * first.
     */
    private static Optional<Route> kameletOf(Route route) {
        return RouteOutlines.of(route.getCamelContext()).links().directSendersTo(route).stream()
                .filter(sender -> !sender.equals(route) && sender.getRouteId().equals(Kamelets.routeIdOf(route)))
                .findAny();
    }

    private static Risk stopsFirst(Route called) {
        String harm = ", so a pause or a change of leader may fail an item half done, which may then be done again";
        return called.getRouteId().equals(Kamelets.routeIdOf(called))
                ? new Risk(
                        FindingId.KAMELET_STOPS_FIRST,
                        "calls the Kamelet '" + called.getRouteId() + "', which a ClusteredRoutePolicy may stop first"
                                + harm,
                        "Cluster only this route: use master: in place of a ClusteredRoutePolicyFactory or a ClusteredRouteController")
                : new Risk(
                                FindingId.STOPS_BEFORE_KAMELET,
                                "has a ClusteredRoutePolicy, which may stop it before the Kamelet that feeds it" + harm,
                                "Remove the policy from both routes, and put master: into the from of the Kamelet")
                        .about(called);
    }

    /** A separate class, so that it is loaded only if camel-kamelet is present. */
    private static final class Kamelets {
        static String routeIdOf(Route route) {
            return ((KameletEndpoint) EndpointInspector.sourceOf(route.getEndpoint())).getRouteId();
        }
    }
}
