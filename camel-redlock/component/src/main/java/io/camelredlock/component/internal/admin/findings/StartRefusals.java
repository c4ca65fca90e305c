// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.camel.PooledExchanges;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.options.Durations;
import io.camelredlock.component.internal.support.routes.FeatureMarkers;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.StepUris;
import org.apache.camel.CamelContext;
import org.apache.camel.util.StringHelper;

/**
 * Fails the start of a route that would leave its locks held, lose its leadership's consumer, skip a job, or take
 * seconds for milliseconds.
 */
final class StartRefusals {

    private StartRefusals() {}

    static void check(CheckedRoute checked, RouteOutline outline) {
        String id = checked.route.getRouteId();
        CamelContext context = checked.route.getCamelContext();
        if (PooledExchanges.areOn(context) && breaksWithPool(outline, context)) {
            PooledExchanges.refuse(context, "Route '" + id + "'");
        }
        outline.root()
                .nested()
                .flatMap(step -> step.targets.stream())
                .forEach(target -> StepUris.writtenOptionsOf(context, target)
                        .forEach((option, value) ->
                                refuseBareNumber(id, StringHelper.dashToCamelCase(option), String.valueOf(value))));
        for (Risk risk : SharedJobNames.of(outline)) {
            if (!checked.acknowledged().contains(risk.id())) { // too costly to read for every route
                throw new IllegalStateException(checked.findingOf(risk) + " If the routes are meant to be one job, set "
                        + Acknowledgements.PREFIX + id + "=" + risk.id() + ", and the same for the other route");
            }
        }
    }

    private static void refuseBareNumber(String routeId, String option, String value) {
        if (Durations.isBareLockOption(option, value)) {
            throw Durations.missingUnit("Route '" + routeId + "', option " + option, value);
        }
    }

    private static boolean breaksWithPool(RouteOutline outline, CamelContext context) {
        return (RouteNamespaces.isMaster(outline.route()) && context.hasService(OurClusterService.class) != null)
                || outline.root()
                        .nested()
                        .anyMatch(step -> step.isLock() && !(step.bean instanceof FeatureMarkers.Block));
    }
}
