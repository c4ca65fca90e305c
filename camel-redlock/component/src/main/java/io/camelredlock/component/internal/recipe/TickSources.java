// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.recipe;

import io.camelredlock.component.internal.lock.LockSettings;
import java.util.List;
import java.util.Set;
import org.apache.camel.CamelContext;
import org.apache.camel.EndpointAware;
import org.apache.camel.Navigate;
import org.apache.camel.Route;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns at the start of a route whose first tick would fail, perhaps hours later, for lack of a scheduled time. */
final class TickSources {

    static final String ADVICE = "For timer: and scheduler:, set the option period, such as period=1h. On Spring Boot,"
            + " cron: uses Spring's scheduler: write quartz: instead, or set period";

    private static final Logger LOG = LoggerFactory.getLogger(TickSources.class);
    private static final Set<String> WITHOUT_TIME = Set.of("TimerConsumer", "SchedulerConsumer", "SpringCronConsumer");

    private TickSources() {}

    /** It only warns, because the route may set the header itself. */
    static void warn(CamelContext context, LockSettings step) {
        for (String route : routesWithoutTime(context, step)) {
            LOG.warn(
                    "Route {} uses oncePerTick, but its consumer sets no header scheduledFireTime. Each tick will fail"
                            + " unless the route sets it. {}",
                    route,
                    ADVICE);
        }
    }

    static List<String> routesWithoutTime(CamelContext context, LockSettings step) {
        return context.getRoutes().stream()
                .filter(route -> route.getConsumer() != null
                        && WITHOUT_TIME.contains(route.getConsumer().getClass().getSimpleName()))
                .filter(route -> sendsTo(route.navigate(), step))
                .map(Route::getRouteId)
                .toList();
    }

    private static boolean sendsTo(@Nullable Object processor, LockSettings step) {
        if (processor instanceof EndpointAware sender && step.equals(sender.getEndpoint())) {
            return true;
        }
        return processor instanceof Navigate<?> parent
                && parent.hasNext()
                && parent.next().stream().anyMatch(child -> sendsTo(child, step));
    }
}
