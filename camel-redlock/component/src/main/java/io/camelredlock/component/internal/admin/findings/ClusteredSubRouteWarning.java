// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import java.util.List;
import org.apache.camel.Route;

/** Warns of a {@code direct:} route under a ClusteredRoutePolicy, which may stop it while its caller still works. */
final class ClusteredSubRouteWarning {

    private ClusteredSubRouteWarning() {}

    /** Checks the routes that this one calls, also through others. */
    static List<Risk> of(RouteOutline outline) {
        Route caller = outline.route();
        RouteOutlines outlines = RouteOutlines.of(caller.getCamelContext());
        Risk risk = riskFor(caller);
        return outlines.newlyCalledUnderPolicy(outline, ClusteredSubRouteWarning.class, _ -> true)
                .filter(called -> EndpointInspector.isOf(called.getEndpoint(), "direct"))
                .map(risk::about)
                .toList();
    }

    private static Risk riskFor(Route caller) {
        return new Risk(
                FindingId.CALLED_ROUTE_STOPS_FIRST,
                "begins with direct: and has a ClusteredRoutePolicy, so a pause or a change of leader may stop it"
                        + " before its caller '" + caller.getRouteId()
                        + "'. The caller's item then fails half done, and may be done again",
                "Give the policy only to the caller. With ClusteredRouteController, leave the direct: routes out with addFilter");
    }
}
