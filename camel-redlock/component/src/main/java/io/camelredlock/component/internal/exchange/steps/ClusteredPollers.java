// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.steps;

import io.camelredlock.component.internal.cluster.leader.ServiceSettings;
import io.camelredlock.component.internal.support.camel.ContextPlugins;
import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.PooledExchanges;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.component.internal.support.routes.Redelivery;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.CamelContext;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.support.LifecycleStrategySupport;
import org.apache.camel.support.ScheduledPollEndpoint;
import org.jspecify.annotations.Nullable;

/**
 * Knows the clustered routes of a context that begin with a timer or a polling consumer, or whose source is sure to
 * deliver a failed item again. An {@link Error} ends a timer, a poller or a Kafka consumer for good, and the cluster
 * has no other. Behind a queue, it lets the next steps run as if nothing had failed. So {@link PollerErrorGuard} guards
 * the steps of these routes. Thread-safe.
 */
final class ClusteredPollers extends LifecycleStrategySupport {

    private final Map<String, Route> byId = new ConcurrentHashMap<>();

    private ClusteredPollers() {}

    /** Returns the one instance of the context, which knows the routes that start after the first call. */
    static ClusteredPollers of(CamelContext context) {
        return ContextPlugins.once(context, ClusteredPollers.class, ClusteredPollers::new);
    }

    /** Returns the route whose consumer created the exchange or its original, if it is one of these. */
    @Nullable
    Route sourceOf(Exchange exchange) {
        String id = exchange.getFromRouteId();
        return id == null ? null : byId.get(id);
    }

    @Override
    public void onRoutesAdd(Collection<Route> routes) {
        routes.forEach(route -> byId.compute(route.getRouteId(), (_, _) -> isClusteredPoller(route) ? route : null));
    }

    @Override
    public void onRoutesRemove(Collection<Route> routes) {
        routes.forEach(route -> byId.remove(route.getRouteId()));
    }

    private static boolean isClusteredPoller(Route route) {
        if (!RouteNamespaces.stopsWithLeadership(route) || poolsExchanges(route.getCamelContext())) {
            return false;
        }
        Endpoint source = EndpointInspector.sourceOf(route.getEndpoint());
        return (source instanceof ScheduledPollEndpoint
                        || EndpointInspector.isOf(source, "timer")
                        || deliversAgain(source))
                && route.getCamelContext().hasService(ServiceSettings.class) != null;
    }

    /** Any other broker may forget the message that the guard fails, and no handler could save it. */
    private static boolean deliversAgain(Endpoint source) {
        return ConsumerTable.profileOf(source).redelivery() == Redelivery.CERTAIN;
    }

    /**
     * Whether the context pools exchanges, which leaves its routes unguarded. Camel reuses a pooled exchange, so a
     * guard that ends late would fail the next input in it.
     */
    private static boolean poolsExchanges(CamelContext context) {
        return PooledExchanges.areOn(context);
    }
}
