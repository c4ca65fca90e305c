// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.operate;

import io.camelredlock.component.RedlockOperation;
import io.camelredlock.component.internal.support.routes.FeatureMarkers;
import io.camelredlock.component.internal.support.routes.OutlineStep;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import io.camelredlock.core.Redlock;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Endpoint;
import org.apache.camel.Route;

/**
 * Finds the routes of a job, so that {@link PauseActions} can check the name that an operator gives, and warn of work
 * that the pause does not cover. It finds the {@code oncePerTick} steps of one engine in the outlines, by the names in
 * their URIs. The engine's list of jobs would not do, because it knows no routes, and no step with {@code lockName}.
 */
record JobRoutes(CamelContext context, Redlock engine) {

    Stream<String> names() {
        return context.getRoutes().stream().flatMap(this::namesIn);
    }

    /**
     * Returns the routes that reach a step of the job. That includes the callers of a route with the step, because they
     * go on under its tick.
     */
    Stream<Route> of(String job) {
        return context.getRoutes().stream().filter(route -> namesIn(route).anyMatch(job::equals));
    }

    /**
     * Whether a step of the job gives each tick a name of its own with {@code lockName}. No outline shows a header that
     * does so.
     */
    boolean computesNames(String job) {
        return context.getRoutes().stream()
                .flatMap(this::stepsIn)
                .anyMatch(step -> job.equals(step.getResource()) && step.getLockName() != null);
    }

    private Stream<String> namesIn(Route route) {
        return stepsIn(route).map(FeatureMarkers.Step::getResource);
    }

    private Stream<FeatureMarkers.Step> stepsIn(Route route) {
        return RouteOutlines.of(context).find(route).stream()
                .flatMap(outline -> outline.root().reach().stream())
                .flatMap(OutlineStep::endpoints)
                .filter(this::isTickOfEngine)
                .map(FeatureMarkers.Step.class::cast);
    }

    private boolean isTickOfEngine(Endpoint endpoint) {
        return endpoint instanceof FeatureMarkers.Step step
                && step.getOperation() == RedlockOperation.oncePerTick
                && endpoint.getComponent() instanceof FeatureMarkers.Locks component
                && component.isStarted()
                && component.redlock().equals(engine);
    }
}
