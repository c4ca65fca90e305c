// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.camel.HiddenRouteOptions;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.OutlineStep;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import io.camelredlock.component.internal.support.routes.StepSearch;
import java.util.List;
import java.util.Optional;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.ShutdownRunningTask;
import org.apache.camel.processor.aggregate.AggregateProcessor;
import org.apache.camel.processor.aggregate.MemoryAggregationRepository;
import org.apache.camel.spi.AggregationRepository;

/**
 * Finds an aggregator that has items of a clustered route only in memory, and completes no group at a stop. A stop
 * loses those items, because their source already counts them as done.
 */
final class OpenGroups {

    private static final String DROPS = "has an aggregator in memory that completes no group at a stop. ";
    private static final String STILL_LOST = ". A crash or a lost lease still loses the open groups";

    private OpenGroups() {}

    /** Checks the clustered route's own steps. */
    static Optional<Risk> of(RouteOutline outline) {
        return dropsGroups(outline, outline.route())
                ? Optional.of(new Risk(
                        FindingId.OPEN_GROUPS,
                        DROPS
                                + "A stop, a pause or a change of leader loses its open groups, although their source counts the items as done",
                        "Set forceCompletionOnStop on the aggregator" + STILL_LOST))
                : Optional.empty();
    }

    /** Checks the unclustered routes that it calls. A clustered one has its own finding. */
    static List<Risk> ofCalledRoutes(RouteOutline outline) {
        Route caller = outline.route();
        RouteOutlines outlines = RouteOutlines.of(caller.getCamelContext());
        Risk risk = new Risk(
                FindingId.CALLED_OPEN_GROUPS,
                DROPS + "Its clustered caller '" + caller.getRouteId()
                        + "' counts the items as done, so a stop loses them",
                "Move the aggregator into that caller, and set forceCompletionOnStop" + STILL_LOST);
        List<Object> question = List.of(OpenGroups.class, completesBatch(caller));
        return outlines.newlyCalledBy(outline, question, StepSearch.AGGREGATORS::findsFrom)
                .filter(called -> !RouteNamespaces.stopsWithLeadership(called))
                .filter(called -> outlines.find(called)
                        .filter(steps -> dropsGroups(steps, caller))
                        .isPresent())
                .map(risk::about)
                .toList();
    }

    private static boolean dropsGroups(RouteOutline outline, Route source) {
        return outline.root().nested().anyMatch(step -> dropsGroups(outline, step, source));
    }

    /**
     * Whether the step is an aggregator that loses its open groups at a stop. The source is the clustered route that
     * feeds the step. A called route counts as inside a split, because any split of the source may call it.
     */
    private static boolean dropsGroups(RouteOutline outline, OutlineStep step, Route source) {
        if (!(step.processor instanceof AggregateProcessor aggregator)) {
            return false;
        }
        Route route = outline.route();
        AggregationRepository groups = aggregator.getAggregationRepository(); // The default is null until the start.
        return (groups == null || groups.getClass() == MemoryAggregationRepository.class)
                && !aggregator.isCompleteAllOnStop()
                && HiddenRouteOptions.lacksForcedCompletion(route, aggregator)
                && !endsWithSplit(aggregator)
                && !(mayEndWithItem(aggregator) && (!route.equals(source) || isInSplit(outline, step)))
                && !(aggregator.isCompletionFromBatchConsumer() && completesBatch(source));
    }

    private static boolean completesBatch(Route source) {
        return source.getShutdownRunningTask() == ShutdownRunningTask.CompleteAllTasks;
    }

    /**
     * Whether each group may be complete when its item ends. We cannot read the application's rule for that, but a
     * group that could outlast its item would need a time limit too.
     */
    private static boolean mayEndWithItem(AggregateProcessor aggregator) {
        return (aggregator.getCompletionPredicate() != null || aggregator.getCompletionSizeExpression() != null)
                && !hasTimer(aggregator);
    }

    /** Whether a time-out or an interval completes groups. */
    static boolean hasTimer(AggregateProcessor aggregator) {
        return aggregator.getCompletionTimeout() > 0
                || aggregator.getCompletionTimeoutExpression() != null
                || aggregator.getCompletionInterval() > 0;
    }

    private static boolean isInSplit(RouteOutline outline, OutlineStep step) {
        return outline.root()
                .nested()
                .anyMatch(outer -> outer.is("split") && outer.nested().anyMatch(step::equals));
    }

    /** Whether the last part of a split completes the group, which is then never open after its item. */
    private static boolean endsWithSplit(AggregateProcessor aggregator) {
        return String.valueOf(aggregator.getCompletionPredicate()).contains(Exchange.SPLIT_COMPLETE)
                || String.valueOf(aggregator.getCompletionSizeExpression()).contains(Exchange.SPLIT_SIZE);
    }
}
