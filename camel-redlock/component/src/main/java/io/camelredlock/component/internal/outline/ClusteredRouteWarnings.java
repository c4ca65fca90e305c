// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outline;

import io.camelredlock.component.internal.camel.EndpointInspector;
import io.camelredlock.component.internal.camel.OptionalLibraries;
import io.camelredlock.component.internal.camel.RouteNamespaces;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.camel.Route;
import org.apache.camel.component.quartz.QuartzEndpoint;
import org.apache.camel.routepolicy.quartz.CronScheduledRoutePolicy;
import org.apache.camel.routepolicy.quartz.SimpleScheduledRoutePolicy;
import org.apache.camel.spi.RoutePolicy;
import org.apache.camel.throttling.ThrottlingExceptionRoutePolicy;
import org.apache.camel.throttling.ThrottlingInflightRoutePolicy;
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
        for (Route route : routes) {
            try {
                List<String> warnings = route.getCamelContext().isStarted() ? of(route) : List.of();
                if (!warnings.isEmpty() && route.getProperties().put(WARNED, true) == null) {
                    warnings.forEach(warning -> LOG.warn("Route '{}' {}", route.getRouteId(), warning));
                }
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
            Quartz.clusteredStoreOf(route)
                    .ifPresent(
                            store -> warnings.add(
                                    "runs only on the leader, but Quartz's clustered job store " + store
                                            + " gives each tick to any member, so the route loses ticks. Remove master: or the"
                                            + " ClusteredRoutePolicy, and begin the route with a step to redlock:NAME?operation=oncePerTick."));
        }
        return warnings;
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
