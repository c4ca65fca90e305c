// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.OutlineStep;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.StepDefinitions;
import io.camelredlock.component.internal.support.routes.StepSearch;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.camel.Endpoint;
import org.apache.camel.model.OnExceptionDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.errorhandler.DeadLetterChannelDefinition;
import org.apache.camel.model.errorhandler.NoErrorHandlerDefinition;
import org.apache.camel.processor.Splitter;
import org.apache.camel.support.ScheduledPollEndpoint;

/**
 * Finds a poller's split that loses the rest of its item: it stops at a failed part, and a handler takes only that
 * part, so the whole item counts as done. The handler belongs to the split's route, or to a route that the parts call.
 * It gets the whole item only if it asks for the original message of a shared unit of work.
 */
final class StoppedSplits {

    private static final StepSearch UNGUARDED_WORK =
            StepSearch.of(StoppedSplits::hasHandlersOfRoute, StoppedSplits::isWork);
    private static final StepSearch DROPS_OF_OWN_UNIT = routesThat(route -> drops(route, false));
    private static final StepSearch DROPS_OF_SHARED_UNIT = routesThat(route -> drops(route, true));
    private static final StepSearch LOSING_ROUTES =
            routesThat(route -> splitsIn(route).anyMatch(split -> losesRest(split, route)));

    private StoppedSplits() {}

    static List<Risk> of(RouteOutline outline) {
        Endpoint source = EndpointInspector.sourceOf(outline.route().getEndpoint());
        if (!(source instanceof ScheduledPollEndpoint)
                || !ConsumerTable.profileOf(source).has(Trait.CAN_WAIT)) {
            return List.of();
        }
        return LOSING_ROUTES.firstOfEach(outline.root()).stream()
                .map(StoppedSplits::riskOf)
                .toList();
    }

    private static Risk riskOf(OutlineStep route) {
        return new Risk(
                FindingId.SPLIT_DROPS_PARTS,
                "can lose the rest of an item: the split in route '" + route.definition.getId()
                        + "' has stopOnException, and an onException or dead letter channel takes only the failed part,"
                        + " so the item counts as done",
                "Replace that handler by an onException for bad input with continued(true), which stores the part. Or give the"
                        + " split shareUnitOfWork() and each handler useOriginalMessage(), and let it store the whole item");
    }

    private static StepSearch routesThat(Predicate<OutlineStep> wanted) {
        return StepSearch.of(StoppedSplits::hasHandlersOfRoute, step -> step.is("route") && wanted.test(step));
    }

    private static boolean hasHandlersOfRoute(OutlineStep step) {
        return step.isAwaited() && !step.is("doTry");
    }

    private static Stream<OutlineStep> splitsIn(OutlineStep route) {
        return route.reachInRoute(StoppedSplits::hasHandlersOfRoute).stream()
                .filter(step -> step.processor instanceof Splitter split && split.isStopOnException())
                .filter(UNGUARDED_WORK::findsFrom);
    }

    private static boolean isWork(OutlineStep step) {
        return !step.is("route", "split", "log")
                && step.targets.stream().noneMatch(target -> target.uri().startsWith("direct:"));
    }

    private static boolean losesRest(OutlineStep split, OutlineStep route) {
        boolean sharesUnit = split.processor instanceof Splitter parts && parts.isShareUnitOfWork();
        return drops(route, sharesUnit) || (sharesUnit ? DROPS_OF_SHARED_UNIT : DROPS_OF_OWN_UNIT).findsFrom(split);
    }

    /**
     * Whether a handler of the route ends the failure of a part without getting the whole item. The dead letter channel
     * does not count behind a clause for every exception, which leaves it nothing. Nor does a clause for our own
     * exceptions, whose author knows what it gets.
     */
    private static boolean drops(OutlineStep route, boolean sharesUnit) {
        if (route.definition instanceof RouteDefinition whole
                && StepDefinitions.errorHandler(route.context(), whole.getErrorHandlerFactory())
                        instanceof NoErrorHandlerDefinition) {
            return false; // Camel ignores its clauses too
        }
        boolean reachesChannel = true;
        for (OutlineStep step : route.children) {
            if (step.definition instanceof OnExceptionDefinition clause) {
                reachesChannel &= step.children.isEmpty()
                        || clause.getOnWhen() != null
                        || clause.getExceptions().stream()
                                .noneMatch(type -> type.matches("java\\.lang\\.(Exception|Throwable)"));
                if (StepDefinitions.mayHandle(clause, false)
                        && !(sharesUnit && isAnyOn(clause.getUseOriginalMessage(), clause.getUseOriginalBody()))
                        && !clause.getExceptions().stream().allMatch(type -> type.startsWith("io.camelredlock."))
                        && step.children.stream().noneMatch(inner -> StepDefinitions.fails(inner.definition))) {
                    return true;
                }
            } else if (step.bean instanceof DeadLetterChannelDefinition channel) { // the last step of an outline
                return reachesChannel
                        && !(sharesUnit && isAnyOn(channel.getUseOriginalMessage(), channel.getUseOriginalBody()));
            }
        }
        return false;
    }

    private static boolean isAnyOn(String... options) {
        return Stream.of(options).anyMatch(option -> option != null && !option.equalsIgnoreCase("false"));
    }
}
