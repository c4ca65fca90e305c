// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the shapes of a route that defeat a lock or a leadership without any error, such as a Kamelet behind
 * {@code master:}, which runs on every member. Outages, ticks and keys have their own warnings.
 */
final class StartWarnings {

    private StartWarnings() {}

    static List<Risk> of(RouteOutline outline) {
        List<Risk> risks = new ArrayList<>();
        if (RouteNamespaces.isMaster(outline.route())
                && EndpointInspector.isOf(outline.route().getEndpoint(), "kamelet")) {
            risks.add(new Risk(
                    FindingId.KAMELET_BEHIND_MASTER,
                    "has a Kamelet behind master:, but Camel runs the source of a Kamelet on every member",
                    "Put master: into the from of the Kamelet instead"));
        }
        PlainAdoptWarning.of(outline).ifPresent(risks::add);
        return risks;
    }
}
