// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.internal.exchange.source.RouteLeadership;
import io.camelredlock.component.internal.support.camel.ContextPlugins;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.camel.StatelessAdvice;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import java.util.Collection;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.spi.InternalProcessor;
import org.apache.camel.support.LifecycleStrategySupport;

/**
 * Refuses the exchanges that the consumer of a plain {@code master:} route begins after its term. The route stops
 * that consumer only when it hears of the loss, so a leader that wakes from a freeze could otherwise work beside the
 * next one. Thread-safe.
 *
 * <p>The gate guards only the sources to which a refusal does no harm, and which {@link EndedTermCheck} does not cover:
 * a schedule has no item, and {@link DebeziumRefusal} leaves a refused row to the next leader. A route with a
 * RedlockLeadershipPolicy needs no gate, because that policy refuses such exchanges itself.
 */
public final class FormerLeaderGate extends LifecycleStrategySupport {

    private FormerLeaderGate() {}

    /** Guards the routes that start after the first call. */
    public static void addTo(CamelContext context) {
        ContextPlugins.once(context, FormerLeaderGate.class, FormerLeaderGate::new);
    }

    @Override
    public void onRoutesAdd(Collection<Route> routes) {
        for (Route route : routes) {
            if (RouteLeadership.governs(route)
                    && !RouteLeadership.hasPolicy(route)
                    && route.getProcessor() instanceof InternalProcessor entry
                    && entry.getAdvice(Refusal.class) == null) {
                String namespace =
                        RouteNamespaces.namespacesOf(route).findFirst().orElseThrow();
                if (ConsumerTable.isScheduler(route.getEndpoint()) || DebeziumRefusal.attachTo(route, namespace)) {
                    entry.addAdvice(new Refusal(route));
                }
            }
        }
    }

    /** Runs before the first step of the route. */
    private record Refusal(Route route) implements StatelessAdvice {

        @Override
        public void enter(Exchange exchange) {
            RouteLeadership.of(route)
                    .filter(leadership -> leadership.token().get().isEmpty())
                    .ifPresent(ended -> RouteLeadership.refuse(
                            route, exchange, new LeadershipLostException(ended.namespace(), route.getRouteId())));
        }
    }
}
