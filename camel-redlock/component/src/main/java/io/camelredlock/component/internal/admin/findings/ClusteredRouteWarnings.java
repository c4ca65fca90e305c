// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.OptionalLibraries;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.StepSearch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.camel.Route;
import org.apache.camel.component.quartz.QuartzEndpoint;
import org.quartz.CronTrigger;
import org.quartz.SchedulerException;
import org.quartz.SchedulerMetaData;

/**
 * Warns of a clustered route whose set-up fails in silence, as it does with any cluster service of Camel. For example,
 * Quartz loses or repeats its ticks.
 */
final class ClusteredRouteWarnings {

    private static final boolean HAS_QUARTZ = OptionalLibraries.has("org.apache.camel.component.quartz.QuartzEndpoint");
    private static final String TICK_STEP = "begin the route with a step to redlock:NAME?operation=oncePerTick";

    private ClusteredRouteWarnings() {}

    static List<Risk> of(RouteOutline outline) {
        Route route = outline.route();
        List<Risk> risks = new ArrayList<>();
        if (HAS_QUARTZ) {
            ofClusteredStore(route).ifPresent(risks::add);
            ofOldTicks(outline).ifPresent(risks::add);
        }
        OpenGroups.of(outline).ifPresent(risks::add);
        return risks;
    }

    private static Optional<Risk> ofClusteredStore(Route route) {
        return Quartz.clusteredStoreOf(route)
                .map(store -> new Risk(
                        FindingId.QUARTZ_CLUSTERED_STORE,
                        "runs only on the leader, but Quartz's clustered job store " + store
                                + " gives each tick to any member, so the route loses ticks",
                        "Remove master: or the ClusteredRoutePolicy, and " + TICK_STEP));
    }

    private static Optional<Risk> ofOldTicks(RouteOutline outline) {
        Route route = outline.route();
        boolean isMaster = RouteNamespaces.isMaster(route);
        if ((isMaster && !Boolean.FALSE.equals(EndpointInspector.option(route.getEndpoint(), "deleteJob")))
                || !Quartz.makesUpTicks(route)
                || StepSearch.TICKS.findsFrom(outline.root())) {
            return Optional.empty();
        }
        return Optional.of(new Risk(
                FindingId.QUARTZ_OLD_TICKS,
                "begins with Quartz and has " + (isMaster ? "deleteJob=false behind master:" : "a ClusteredRoutePolicy")
                        + ", so it makes up old ticks when this member becomes the leader:"
                        + " those of a pause, and those that another member has already run",
                (isMaster ? "Remove deleteJob=false. Or remove master:, and " : "Remove the policy, and ")
                        + TICK_STEP));
    }

    /** A separate class, so that it is loaded only if camel-quartz is present. */
    private static final class Quartz {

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
