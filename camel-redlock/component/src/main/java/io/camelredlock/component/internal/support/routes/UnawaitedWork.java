// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.camel.CamelContext;
import org.apache.camel.Endpoint;
import org.apache.camel.Route;
import org.apache.camel.model.OnCompletionDefinition;
import org.apache.camel.model.ToDefinition;

/**
 * Finds work that a clustered route leaves behind in memory, and for which the drain of its namespace does not wait. It
 * follows calls, and the queues that are awaited. It cannot see what a bean sends, nor a target whose component the
 * route computes.
 */
public final class UnawaitedWork {

    private final CamelContext context;
    private final Route source;
    private final boolean hasDrain;
    private final Set<Route> visited = new HashSet<>();

    private UnawaitedWork(Route source, boolean hasDrain) {
        this.context = source.getCamelContext();
        this.source = source;
        this.hasDrain = hasDrain;
    }

    /** Whether the route may leave such work behind. True also if the route could not be read. */
    public static boolean isShownBy(Route route) {
        return new UnawaitedWork(route, true).leaves(route);
    }

    /** The same for the pause of a job, which drains no route and waits only for the exchange of the tick. */
    public static boolean isShownByJob(Route route) {
        return new UnawaitedWork(route, false).leaves(route);
    }

    private boolean leaves(Route route) {
        if (!visited.add(route)) {
            return false;
        }
        RouteOutline outline = RouteOutlines.of(context).find(route).orElse(null);
        if (outline == null) {
            return true;
        }
        for (OutlineStep step : outline.root().reach(_ -> true)) {
            if (isNeverCounted(step) || (step.is("wireTap", "aggregate", "resequence") && !isDrained(step, outline))) {
                return true;
            }
            for (OutlineStep.Target target : step.targets) {
                if (StepUris.isQueue(context, target) && leavesThrough(step, target)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether the step runs work on a thread of its own for which Camel has no counter. */
    public static boolean isNeverCounted(OutlineStep step) {
        if (step.definition instanceof OnCompletionDefinition completion) {
            String parallel = completion.getParallelProcessing();
            return (parallel != null && !parallel.equalsIgnoreCase("false"))
                    || completion.getExecutorService() != null
                    || completion.getExecutorServiceBean() != null;
        }
        return false;
    }

    /**
     * Whether the drain waits for this wire tap, aggregator or resequencer. It asks only the steps of the routes that
     * it stops, and may miss the tap or the resequencer of a consumer that cannot be suspended.
     */
    private boolean isDrained(OutlineStep step, RouteOutline outline) {
        return hasDrain
                && isInNamespace(outline.route())
                && RouteNamespaces.stopsWithLeadership(outline.route())
                && outline.root().nested().anyMatch(step::equals)
                && (step.is("aggregate")
                        || ConsumerTable.isSuspendable(outline.route().getEndpoint()));
    }

    private boolean leavesThrough(OutlineStep step, OutlineStep.Target queue) {
        String name = StepUris.baseOf(queue.uri());
        List<Route> readers = context.getRoutes().stream()
                .filter(route -> name.equals(StepUris.baseOf(
                        EndpointInspector.sourceOf(route.getEndpoint()).getEndpointUri())))
                .toList();
        boolean isAwaited = waitsForReader(step, queue)
                || (hasDrain && !readers.isEmpty() && readers.stream().allMatch(this::isInNamespace));
        return !isAwaited || readers.stream().anyMatch(this::leaves);
    }

    /** Whether the step waits until the route behind the queue has ended. */
    public static boolean waitsForReader(OutlineStep step, OutlineStep.Target queue) {
        Endpoint endpoint = queue.endpoint();
        String waits =
                endpoint == null ? "" : String.valueOf(EndpointInspector.option(endpoint, "waitForTaskToComplete"));
        boolean expectsReply = step.definition instanceof ToDefinition send && "InOut".equals(send.getPattern());
        return waits.equals("Always") || (waits.equals("IfReplyExpected") && expectsReply);
    }

    private boolean isInNamespace(Route route) {
        return RouteNamespaces.namespacesOf(route)
                .toList()
                .containsAll(RouteNamespaces.namespacesOf(source).toList());
    }
}
