// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import io.camelredlock.component.internal.cluster.drain.MasterDelegate;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.component.internal.cluster.drain.RoutesByNamespace;
import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import java.util.List;
import java.util.Objects;
import org.apache.camel.Consumer;
import org.apache.camel.Route;
import org.apache.camel.ServiceStatus;
import org.apache.camel.StatefulService;
import org.apache.camel.component.quartz.QuartzConsumer;
import org.apache.camel.support.ScheduledPollConsumer;
import org.jspecify.annotations.Nullable;
import org.quartz.SchedulerException;

/**
 * Finds the routes that cannot work although their member leads. Camel keeps the leadership in that case, so no member
 * does the work. The reports name these routes, and {@code IdleLeaderWatch} can resign because of them.
 *
 * <p>Camel 4.22.1 retries a {@code master:} consumer that failed to start. No release up to 4.22 covers the other
 * causes.
 */
public final class IdleRoutes {

    private IdleRoutes() {}

    /** Returns the ids of the idle routes. A stopped route without autoStartup is not expected to work. */
    public static List<String> of(RoutesByNamespace routes, String namespace) {
        return routes.under(namespace).stream()
                .filter(route -> isIdleIn(route, namespace) && isExpectedToWork(route))
                .map(Route::getRouteId)
                .sorted()
                .toList();
    }

    /** Returns the ids of the idle routes if no route of the namespace works, and otherwise none. */
    public static List<String> ifAll(RoutesByNamespace routes, String namespace) {
        boolean oneWorks = routes.under(namespace).stream().anyMatch(route -> !isIdleIn(route, namespace));
        return oneWorks ? List.of() : of(routes, namespace);
    }

    private static boolean isExpectedToWork(Route route) {
        ServiceStatus status = statusOf(route);
        return status.isStarted() || status.isSuspended() || RouteNamespaces.startsByItself(route);
    }

    private static ServiceStatus statusOf(Route route) {
        return Objects.requireNonNullElse(
                route.getCamelContext().getRouteController().getRouteStatus(route.getRouteId()), ServiceStatus.Stopped);
    }

    private static boolean isIdleIn(Route route, String namespace) {
        return RouteNamespaces.namespacesOf(route).anyMatch(namespace::equals) && !works(route);
    }

    /**
     * Whether the route and its real consumer have started, and something will trigger that consumer. A route whose
     * state cannot be read counts as working.
     */
    private static boolean works(Route route) {
        if (!statusOf(route).isStarted()) {
            return false;
        }
        if (MasterDelegate.of(route).isEmpty()) {
            return !isUnscheduled(route.getConsumer());
        }
        return MasterRouteShutdown.delegateOf(route) instanceof StatefulService consumer
                && consumer.isStarted()
                && !isUnscheduled(consumer);
    }

    /**
     * Whether the consumer is a poller or a Quartz consumer that nothing will trigger. Those report "started" all
     * the same. A lack of exchanges would prove nothing: the queue may be empty, or the period long.
     */
    private static boolean isUnscheduled(@Nullable Object consumer) {
        if (consumer instanceof ScheduledPollConsumer polling) {
            return !polling.isSchedulerStarted() && polling.getCounter() == 0;
        }
        return consumer instanceof Consumer known
                && EndpointInspector.isOf(known.getEndpoint(), "quartz")
                && Quartz.isInStandby(consumer);
    }

    /** A separate class, so that it is loaded only if camel-quartz is present. */
    private static final class Quartz {
        static boolean isInStandby(Object consumer) {
            try {
                return consumer instanceof QuartzConsumer quartz
                        && quartz.getEndpoint().getComponent().getScheduler().isInStandbyMode();
            } catch (SchedulerException unknown) {
                return false;
            }
        }
    }
}
