// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outline;

import io.camelredlock.component.internal.camel.EndpointInspector;
import io.camelredlock.component.internal.camel.HiddenRouteOptions;
import io.camelredlock.component.internal.camel.OptionalLibraries;
import io.camelredlock.component.internal.camel.RouteNamespaces;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.ShutdownRunningTask;
import org.apache.camel.component.quartz.QuartzEndpoint;
import org.apache.camel.processor.aggregate.AggregateProcessor;
import org.apache.camel.processor.aggregate.MemoryAggregationRepository;
import org.apache.camel.routepolicy.quartz.CronScheduledRoutePolicy;
import org.apache.camel.routepolicy.quartz.SimpleScheduledRoutePolicy;
import org.apache.camel.spi.AggregationRepository;
import org.apache.camel.spi.RoutePolicy;
import org.apache.camel.throttling.ThrottlingExceptionRoutePolicy;
import org.apache.camel.throttling.ThrottlingInflightRoutePolicy;
import org.quartz.CronTrigger;
import org.quartz.SchedulerException;
import org.quartz.SchedulerMetaData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once of each clustered route whose set-up fails in silence, as it does with any cluster service of Camel. */
public final class ClusteredRouteWarnings {

    private static final Logger LOG = LoggerFactory.getLogger(ClusteredRouteWarnings.class);
    private static final boolean HAS_QUARTZ = OptionalLibraries.has("org.apache.camel.component.quartz.QuartzEndpoint");
    private static final String WARNED = "CamelRedlockWarnedOfSetUp";

    private ClusteredRouteWarnings() {}

    /** Skips the routes of a context that has yet to start, because a question would create its Quartz scheduler too early. */
    public static void check(Collection<Route> routes) {
        List<Route> due = routes.stream()
                .filter(route -> route.getCamelContext().isStarted())
                .toList();
        checkEach(due, route -> {
            List<String> warnings = of(route);
            if (!warnings.isEmpty() && route.getProperties().put(WARNED, true) == null) {
                warnings.forEach(warning -> LOG.warn("Route '{}' {}", route.getRouteId(), warning));
            }
        });
        checkEach(due, ClusteredSubRouteWarning::checkCallsOf);
        if (due.stream().anyMatch(ClusteredSubRouteWarning::isCandidate)) { // Its caller may have come earlier.
            checkEach(due.get(0).getCamelContext().getRoutes(), ClusteredSubRouteWarning::checkCallsOf);
        }
    }

    private static void checkEach(List<Route> routes, Consumer<Route> check) {
        for (Route route : routes) {
            try {
                check.accept(route);
            } catch (RuntimeException | LinkageError unreadable) {
                LOG.warn(
                        "The policies and the scheduler of route '{}' could not be checked",
                        route.getRouteId(),
                        unreadable);
            }
        }
    }

    private static List<String> of(Route route) {
        List<String> warnings = new ArrayList<>();
        if (RouteNamespaces.isMaster(route)) {
            for (RoutePolicy policy : route.getRoutePolicyList()) {
                cureOfSuspending(policy)
                        .ifPresent(cure -> warnings.add("begins with master:, which Camel cannot suspend. Its "
                                + policy.getClass().getName()
                                + " stops it instead, and the route may then stay stopped on every member. " + cure));
            }
        }
        if (HAS_QUARTZ && RouteNamespaces.stopsWithLeadership(route)) {
            ofClusteredStore(route).or(() -> ofOldTicks(route)).ifPresent(warnings::add);
        }
        if (RouteNamespaces.stopsWithLeadership(route)
                && stepsOf(route).stream().flatMap(OutlineStep::nested).anyMatch(step -> dropsGroups(route, step))) {
            warnings.add(
                    "has an aggregator in memory that completes no group at a stop. A stop, a pause or a change of leader"
                            + " loses its open groups, although their source counts the items as done. Set forceCompletionOnStop on the aggregator.");
        }
        return warnings;
    }

    private static Optional<OutlineStep> stepsOf(Route route) {
        return RouteOutlines.of(route.getCamelContext()).find(route).map(RouteOutline::root);
    }

    private static boolean dropsGroups(Route route, OutlineStep step) {
        if (!(step.processor instanceof AggregateProcessor aggregator)) {
            return false;
        }
        AggregationRepository groups = aggregator.getAggregationRepository(); // The default is null until the start.
        return (groups == null || groups.getClass() == MemoryAggregationRepository.class)
                && !aggregator.isCompleteAllOnStop()
                && HiddenRouteOptions.lacksForcedCompletion(route, aggregator)
                && !endsWithSplit(aggregator)
                && !(mayEndWithItem(aggregator) && isInSplit(route, step))
                && !(aggregator.isCompletionFromBatchConsumer()
                        && route.getShutdownRunningTask() == ShutdownRunningTask.CompleteAllTasks);
    }

    /** We cannot read a rule of the application. But a group that could outlast its item would need a time limit too. */
    private static boolean mayEndWithItem(AggregateProcessor aggregator) {
        return (aggregator.getCompletionPredicate() != null || aggregator.getCompletionSizeExpression() != null)
                && aggregator.getCompletionTimeout() <= 0
                && aggregator.getCompletionTimeoutExpression() == null
                && aggregator.getCompletionInterval() <= 0;
    }

    private static boolean isInSplit(Route route, OutlineStep step) {
        return stepsOf(route).stream()
                .flatMap(OutlineStep::nested)
                .anyMatch(outer -> outer.is("split") && outer.nested().anyMatch(step::equals));
    }

    /** A group that the last part of a split completes is never open after its item. */
    private static boolean endsWithSplit(AggregateProcessor aggregator) {
        return String.valueOf(aggregator.getCompletionPredicate()).contains(Exchange.SPLIT_COMPLETE)
                || String.valueOf(aggregator.getCompletionSizeExpression()).contains(Exchange.SPLIT_SIZE);
    }

    private static Optional<String> ofClusteredStore(Route route) {
        return Quartz.clusteredStoreOf(route)
                .map(
                        store -> "runs only on the leader, but Quartz's clustered job store " + store
                                + " gives each tick to any member, so the route loses ticks. Remove master: or the"
                                + " ClusteredRoutePolicy, and begin the route with a step to redlock:NAME?operation=oncePerTick.");
    }

    private static Optional<String> ofOldTicks(Route route) {
        if (RouteNamespaces.isMaster(route) || !Quartz.makesUpTicks(route)) {
            return Optional.empty();
        }
        return stepsOf(route)
                .filter(root -> root.reach().stream()
                        .flatMap(step -> step.targets.stream())
                        .noneMatch(target -> StepUris.isTick(route.getCamelContext(), target)))
                .map(root ->
                        "begins with Quartz and has a ClusteredRoutePolicy, so it makes up old ticks when this member becomes the leader:"
                                + " those of a pause, and those that another member has already run. Replace the policy by master:,"
                                + " or by a first step to redlock:NAME?operation=oncePerTick.");
    }

    /** Empty unless the policy is one of Camel's, and is set up to suspend its route. */
    private static Optional<String> cureOfSuspending(RoutePolicy policy) {
        if (policy instanceof ThrottlingInflightRoutePolicy throttle && throttle.getMaxInflightExchanges() > 0) {
            return Optional.of("Remove the policy, and give the route fewer concurrent consumers.");
        }
        if (policy instanceof ThrottlingExceptionRoutePolicy) {
            return Optional.of("Remove the policy, and put the steps that can fail into a circuitBreaker step.");
        }
        return HAS_QUARTZ && Quartz.suspends(policy)
                ? Optional.of("Give the policy stop and start times in place of its suspend and resume times.")
                : Optional.empty();
    }

    /** A separate class, so that it is loaded only if camel-quartz is present. */
    private static final class Quartz {

        static boolean suspends(RoutePolicy policy) {
            return (policy instanceof CronScheduledRoutePolicy cron && cron.getRouteSuspendTime() != null)
                    || (policy instanceof SimpleScheduledRoutePolicy simple && simple.getRouteSuspendDate() != null);
        }

        static boolean makesUpTicks(Route route) {
            if (!(EndpointInspector.sourceOf(route.getEndpoint()) instanceof QuartzEndpoint quartz)) {
                return false;
            }
            Map<String, Object> trigger = Objects.requireNonNullElse(quartz.getTriggerParameters(), Map.of());
            String skips = String.valueOf(CronTrigger.MISFIRE_INSTRUCTION_DO_NOTHING);
            return quartz.getCron() == null || !skips.equals(String.valueOf(trigger.get("misfireInstruction")));
        }

        static Optional<String> clusteredStoreOf(Route route) {
            if (!(EndpointInspector.sourceOf(route.getEndpoint()) instanceof QuartzEndpoint quartz)) {
                return Optional.empty();
            }
            try {
                return Optional.of(quartz.getComponent().getScheduler().getMetaData())
                        .filter(SchedulerMetaData::isJobStoreClustered)
                        .map(scheduler -> scheduler.getJobStoreClass().getSimpleName() + " of scheduler '"
                                + scheduler.getSchedulerName() + "'");
            } catch (SchedulerException unreadable) {
                throw new IllegalStateException(unreadable);
            }
        }
    }
}
