// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outline;

import io.camelredlock.component.internal.routes.Endpoints;
import java.util.ArrayList;
import java.util.List;

/** Finds the shapes of a route that defeat a lock or a leadership. Outages, ticks and keys have their own warnings. */
final class StartWarnings {

    private StartWarnings() {}

    static List<String> of(RouteOutline outline) {
        List<String> warnings = new ArrayList<>();
        if (Endpoints.isMaster(outline.route())
                && Endpoints.isOf(outline.route().getEndpoint(), "kamelet")) {
            warnings.add("has a Kamelet behind master:, but Camel runs the source of a Kamelet on every member."
                    + " Put master: into the from of the Kamelet instead");
        }
        return warnings;
    }
}
