// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.OutlineStep;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import io.camelredlock.component.internal.support.routes.StepSearch;
import io.camelredlock.component.internal.support.routes.StepUris;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.Route;
import org.apache.camel.processor.SetHeaderProcessor;

/**
 * Finds a job whose name another scheduler uses in a {@code oncePerTick} step of its own, as after a route was copied.
 * Both then count as one job, so only one of them runs when both are due.
 */
final class SharedJobNames {

    private static final StepSearch RENAMES =
            StepSearch.beforeDeadLetters(step -> step.processor instanceof SetHeaderProcessor set
                    && RedlockConstants.OVERRIDE_RESOURCE.equals(set.getHeaderName()));

    /** Most schedulers reach no such route, and so need no walk of their own. */
    private static final StepSearch ROUTES_WITH_NAMESAKE = StepSearch.beforeDeadLetters(
                    step -> step.is("route") && hasNamesake(step))
            .passing();

    private SharedJobNames() {}

    static List<Risk> of(RouteOutline outline) {
        if (!schedulesFixedNames(outline)
                || !StepSearch.TICKS.findsFrom(outline.root())
                || !ROUTES_WITH_NAMESAKE.findsFrom(outline.root())) {
            return List.of();
        }
        RouteOutlines outlines = RouteOutlines.of(outline.route().getCamelContext());
        List<OutlineStep> reached = outline.root().reach(StepSearch.TICKS::findsFrom);
        Set<Route> own = reached.stream()
                .flatMap(step -> outlines.routeOf(step).stream())
                .collect(Collectors.toSet());
        return reached.stream()
                .flatMap(StepUris::jobsOf)
                .distinct()
                .flatMap(job -> rivalFor(job, own, outlines).map(rival -> riskOf(job, rival)).stream())
                .toList();
    }

    /** Whether another route has a step of one of this route's jobs. */
    private static boolean hasNamesake(OutlineStep route) {
        RouteOutlines outlines = RouteOutlines.of(route.context());
        Route own = outlines.routeOf(route).orElse(null);
        return route.nested()
                .flatMap(StepUris::jobsOf)
                .flatMap(job -> outlines.links().routesWith(job).stream())
                .anyMatch(other -> !other.equals(own));
    }

    /**
     * Finds another scheduler that reaches a step of the same job. A step in one of this scheduler's {@code own} routes
     * does not count: it is the same work, whoever else calls it.
     */
    private static Optional<Route> rivalFor(StepUris.Job job, Set<Route> own, RouteOutlines outlines) {
        return outlines.links().routesWith(job).stream()
                .filter(other -> !own.contains(other))
                .flatMap(other -> Stream.concat(Stream.of(other), outlines.links().sendersTo(other).stream()))
                .filter(other -> !own.contains(other)
                        && outlines.find(other)
                                .filter(SharedJobNames::schedulesFixedNames)
                                .isPresent())
                .findFirst();
    }

    private static boolean schedulesFixedNames(RouteOutline outline) {
        return EndpointInspector.isOf(outline.route().getEndpoint(), "quartz", "cron", "timer", "scheduler")
                && !RENAMES.findsFrom(outline.root())
                && outline.root()
                        .nested()
                        .takeWhile(step -> step.is("route") || !StepSearch.TICKS.findsFrom(step))
                        .noneMatch(step -> step.is("setHeaders", "process", "bean")); // these may set the header too
    }

    private static Risk riskOf(StepUris.Job job, Route rival) {
        return new Risk(
                FindingId.SHARED_JOB_NAME,
                "shares the job name '" + job.name() + "' with route '" + rival.getRouteId()
                        + "', which has a oncePerTick step of its own. When both are due, only one of them runs",
                "Give each job a name of its own. Stop all members first, because a renamed job forgets its finished ticks, and"
                        + " a rolling deployment runs it under both names. If both routes do the same work, let them call one"
                        + " direct: route that has the step");
    }
}
