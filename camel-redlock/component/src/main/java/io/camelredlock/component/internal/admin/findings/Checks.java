// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import java.util.List;

/**
 * Lists the checks of this package for {@link RouteFindings}, grouped by the routes that they apply to. A new check of
 * this package runs only if it is listed here, or called by one that is.
 */
final class Checks {

    static final List<Check> OF_EVERY_ROUTE = List.of(
            Check.of(StartWarnings.class, StartWarnings::of),
            Check.of(ConsumerTable.class, Checks::ofConsumer),
            Check.of(PreMovedFiles.class, PreMovedFiles::of),
            Check.of(HandlerBehindQueue.class, HandlerBehindQueue::of),
            Check.of(ErrorQueues.class, ErrorQueues::of),
            Check.of(SharedJobNames.class, SharedJobNames::of));

    /** These see only routes that stop with a leadership, in a context that has a Redlock cluster service. */
    static final List<Check> OF_CLUSTERED_ROUTES = List.of(
            Check.of(ClusteredRouteWarnings.class, ClusteredRouteWarnings::of),
            Check.of(ClusteredSources.class, ClusteredSources::of),
            Check.of(UnsuspendableConsumer.class, UnsuspendableConsumer::of),
            Check.of(StoppedSplits.class, StoppedSplits::of));

    /** These see the same routes, and judge them together with the routes that they send to. */
    static final List<Check> OF_CLUSTERED_CALLERS = List.of(
            Check.of(ClusteredSubRouteWarning.class, ClusteredSubRouteWarning::of),
            Check.of(KameletsUnderPolicy.class, KameletsUnderPolicy::of),
            Check.of(WorkLeftBehind.class, WorkLeftBehind::of),
            Check.of(OpenGroups.class, OpenGroups::ofCalledRoutes),
            Check.of(SharedGroups.class, SharedGroups::of));

    private Checks() {}

    /** Whether {@link #OF_CLUSTERED_CALLERS} can find something about this route. */
    static boolean concernsCallers(RouteOutline called) {
        return RouteNamespaces.stopsByPolicy(called.route())
                || called.root().nested().anyMatch(step -> step.is("aggregate"));
    }

    private static List<Risk> ofConsumer(RouteOutline outline) {
        return ConsumerTable.profileOf(outline.route().getEndpoint()).inAnyRoute();
    }
}
