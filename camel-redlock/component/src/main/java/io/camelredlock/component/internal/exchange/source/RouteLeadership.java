// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.source;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.component.internal.cluster.leader.ServiceSettings;
import io.camelredlock.component.internal.exchange.work.ExchangeWork;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.support.service.ServiceHelper;
import org.apache.camel.support.task.Tasks;
import org.apache.camel.support.task.budget.Budgets;
import org.jspecify.annotations.Nullable;

/**
 * The leadership under which a route works, be it through {@code master:} or a RedlockLeadershipPolicy. The checks of
 * this package ask it whether a term has ended, so that a former leader leaves its items to the next one.
 *
 * @param token the fencing token of this member's present term, also while that drains
 */
public record RouteLeadership(String namespace, Supplier<OptionalLong> token) {

    private static final String OF_POLICY = "CamelRedlockLeadership";
    private static final Duration LOOK_INTERVAL = Duration.ofMillis(50);
    private static final int MOST_LOOKS = 100;

    /** Records that the route works under this leadership. A route policy calls this before the route starts. */
    public void attachTo(Route route) {
        route.getProperties().put(OF_POLICY, this);
    }

    public static boolean hasPolicy(Route route) {
        return route.getProperties().containsKey(OF_POLICY);
    }

    public static boolean governs(Route route) {
        return hasPolicy(route)
                || (RouteNamespaces.isMaster(route)
                        && route.getCamelContext().hasService(ServiceSettings.class) != null);
    }

    public static Optional<RouteLeadership> of(Route route) {
        if (route.getProperties().get(OF_POLICY) instanceof RouteLeadership ofPolicy) {
            return Optional.of(ofPolicy);
        }
        return RouteNamespaces.isMaster(route) && MasterRouteShutdown.viewOf(route) instanceof RedlockClusterView view
                ? Optional.of(new RouteLeadership(view.getNamespace(), view::fencingToken))
                : Optional.empty();
    }

    /**
     * Fails an exchange before the first step of its route, and stops it. The exception alone would let that step run,
     * and the stop alone would look like success.
     */
    public static void refuse(Route route, Exchange exchange, LeadershipLostException reason) {
        pauseBeforeRefusal(route);
        exchange.setException(reason);
        exchange.setRouteStop(true);
        ExchangeWork.of(exchange).refusedBy = route.getRouteId();
    }

    /** Returns whether that route has refused the exchange before its first step, and forgets the refusal. */
    public static boolean takeRefusal(Route route, Exchange exchange) {
        ExchangeWork work = ExchangeWork.of(exchange);
        String refusedBy = work.refusedBy;
        work.refusedBy = null;
        return route.getRouteId().equals(refusedBy);
    }

    /**
     * Waits until Camel begins to stop the consumer of a former leader, before an exchange is refused. Otherwise a
     * broker, which redelivers at once, would use up the deliveries of a good message within milliseconds, and a poller
     * would set the rest of its batch aside.
     */
    static void pauseBeforeRefusal(Route route) {
        if (RouteNamespaces.stopsWithLeadership(route)
                && ConsumerTable.profileOf(route.getEndpoint()).has(Trait.CAN_WAIT)) {
            awaitStop(route, MasterRouteShutdown.consumerOf(route));
        }
    }

    /** Waits for some seconds at most, and returns whether the stop of the consumer has begun. */
    public static boolean awaitStop(Route route, @Nullable Object consumer) {
        Tasks.foregroundTask()
                .withName("RedlockRefusal")
                .withBudget(Budgets.iterationBudget()
                        .withInterval(LOOK_INTERVAL)
                        .withMaxIterations(MOST_LOOKS)
                        .build())
                .build()
                .run(route.getCamelContext(), () -> !ServiceHelper.isStarted(consumer));
        return !ServiceHelper.isStarted(consumer);
    }

    @Override
    public String toString() {
        return namespace;
    }
}
