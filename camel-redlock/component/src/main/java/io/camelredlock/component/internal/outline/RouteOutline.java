// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outline;

import io.camelredlock.component.internal.routes.Endpoints;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.camel.Route;
import org.slf4j.Logger;

/**
 * A route and its steps. Every warning at the start is a function of this.
 *
 * @param root the route itself as a step
 * @param mayTakeLeases false if no step of the context takes one, so that there is no need to follow calls
 */
public record RouteOutline(Route route, Step root, boolean mayTakeLeases) {

    /** Each warning continues a sentence whose subject is the route. */
    public void warn(Logger log, List<String> warnings) {
        warnings.forEach(warning -> log.warn("Route '{}' {}", route.getRouteId(), warning));
    }

    /** Returns the steps that take a lock or a permit, also those of called routes. */
    public List<Step> locks() {
        return underLease().stream().filter(Step::isLock).toList();
    }

    /**
     * Returns the steps from the first lock, permit or key on, also those of called routes. Dead letter routes count
     * from their own first one.
     */
    public List<Step> underLease() {
        boolean hasKeyOfFile = Stream.of("idempotentRepository", "inProgressRepository")
                .anyMatch(name -> Endpoints.option(route.getEndpoint(), name) instanceof Features.Keys);
        if (!hasKeyOfFile && !mayTakeLeases) {
            return List.of();
        }
        Set<Step> ordinary = new LinkedHashSet<>(root.reach());
        Stream<Step> ofDeadLetters = root.reach(step -> true).stream().filter(step -> !ordinary.contains(step));
        return Stream.concat(
                        ordinary.stream().dropWhile(step -> !hasKeyOfFile && !step.takesLease()),
                        ofDeadLetters.dropWhile(step -> !step.takesLease()))
                .toList();
    }
}
