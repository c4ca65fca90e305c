// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import java.util.List;
import java.util.TimerTask;
import org.apache.camel.Route;
import org.apache.camel.ServiceStatus;
import org.apache.camel.StatefulService;
import org.apache.camel.component.quartz.QuartzComponent;
import org.apache.camel.component.quartz.QuartzConsumer;
import org.apache.camel.support.ScheduledPollConsumer;
import org.jspecify.annotations.Nullable;
import org.quartz.SchedulerException;

/**
 * Finds the routes that cannot work although their member leads. Camel keeps the leadership in that case.
 *
 * <p>Camel 4.22.1 retries a {@code master:} consumer that failed to start. No release up to 4.22 covers the other
 * causes.
 */
public final class IdleRoutes {

    private static final String TIMER_CONSUMER = "org.apache.camel.component.timer.TimerConsumer";

    private static final String QUARTZ_CONSUMER = "org.apache.camel.component.quartz.QuartzConsumer";

    private IdleRoutes() {}

    /** Returns the ids of the idle routes. A route without autoStartup is not expected to work. */
    public static List<String> of(RouteIndex routes, String namespace) {
        return routes.under(namespace).stream()
                .filter(route -> isIdleIn(route, namespace) && NamespaceRoutes.startsByItself(route))
                .map(Route::getRouteId)
                .sorted()
                .toList();
    }

    /** Returns the ids of the idle routes if no route of the namespace works, and otherwise none. */
    public static List<String> ifAll(RouteIndex routes, String namespace) {
        boolean oneWorks = routes.under(namespace).stream().anyMatch(route -> !isIdleIn(route, namespace));
        return oneWorks ? List.of() : of(routes, namespace);
    }

    private static boolean isIdleIn(Route route, String namespace) {
        return NamespaceRoutes.namespacesOf(route).anyMatch(namespace::equals) && !works(route);
    }

    /** A route whose state cannot be read counts as working. */
    private static boolean works(Route route) {
        ServiceStatus status = route.getCamelContext().getRouteController().getRouteStatus(route.getRouteId());
        if (status == null || !status.isStarted()) {
            return false;
        }
        if (!NamespaceRoutes.isMaster(route)) {
            return !isUnscheduled(route.getConsumer());
        }
        Object delegate = MasterRoute.delegateOf(route);
        return delegate == PrivateFields.UNKNOWN
                || (delegate instanceof StatefulService consumer && consumer.isStarted() && !isUnscheduled(consumer));
    }

    /**
     * Timers and polling consumers report "started" even if nothing will ever trigger them. A lack of exchanges proves
     * nothing: the queue may be empty, or the period long.
     */
    private static boolean isUnscheduled(@Nullable Object consumer) {
        if (consumer instanceof ScheduledPollConsumer polling) {
            return !polling.isSchedulerStarted() && polling.getCounter() == 0;
        }
        if (consumer != null && consumer.getClass().getName().equals(QUARTZ_CONSUMER)) {
            return Quartz.isInStandby(consumer);
        }
        return consumer != null
                && Boolean.FALSE.equals(PrivateFields.read(consumer, TIMER_CONSUMER, "configured"))
                && PrivateFields.read(consumer, TIMER_CONSUMER, "task")
                        instanceof TimerTask; // none if the delay is negative
    }

    /** A separate class, so that it is loaded only if camel-quartz is present. */
    private static final class Quartz {
        static boolean isInStandby(Object consumer) {
            try {
                QuartzComponent quartz =
                        ((QuartzConsumer) consumer).getEndpoint().getComponent();
                return quartz.getScheduler().isInStandbyMode();
            } catch (SchedulerException unknown) {
                return false;
            }
        }
    }
}
