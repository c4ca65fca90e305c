// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import io.camelredlock.component.internal.outline.ConsumerProfile;
import io.camelredlock.component.internal.outline.ConsumerProfile.Trait;
import io.camelredlock.component.internal.outline.ConsumerTable;
import io.camelredlock.component.internal.routes.RouteStop;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.Service;
import org.apache.camel.support.LifecycleStrategySupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Knows the routes of a context whose exchanges may be held back, and warns of those that an outage would harm. Thread-safe. */
public final class SourceRoutes extends LifecycleStrategySupport {

    private static final Logger LOG = LoggerFactory.getLogger(SourceRoutes.class);

    private final Map<String, SourceRoute> byId = new ConcurrentHashMap<>();
    private final Map<Object, HoldBack> byComponent = new ConcurrentHashMap<>();

    private SourceRoutes() {}

    /** Knows the routes that start after the first call. */
    public static SourceRoutes of(CamelContext context) {
        SourceRoutes known = context.getCamelContextExtension().getContextPlugin(SourceRoutes.class);
        return known != null ? known : addTo(context);
    }

    private static synchronized SourceRoutes addTo(CamelContext context) {
        SourceRoutes known = context.getCamelContextExtension().getContextPlugin(SourceRoutes.class);
        if (known == null) {
            known = new SourceRoutes();
            context.getCamelContextExtension().addContextPlugin(SourceRoutes.class, known);
            context.addLifecycleStrategy(known);
        }
        return known;
    }

    public void add(Object component, HoldBack holdBack) {
        byComponent.put(component, holdBack);
    }

    /** Returns the route whose consumer created the exchange or its original. */
    @Nullable
    SourceRoute find(Exchange exchange) {
        String id = exchange.getFromRouteId();
        return id == null ? null : byId.get(id);
    }

    @Override
    public void onRoutesAdd(Collection<Route> routes) {
        for (Route route : routes) {
            SourceRoute known = byId.get(route.getRouteId());
            if (known == null || !known.isOf(route)) {
                byId.remove(route.getRouteId());
                examine(route);
            }
        }
    }

    private void examine(Route route) {
        try {
            ConsumerProfile source = ConsumerTable.profileOf(route.getEndpoint());
            if (!source.has(Trait.CAN_WAIT) && source.loss().isEmpty()) {
                return;
            }
            boolean isLed = Leadership.governs(route);
            OutageOutlook outlook = OutageOutlook.of(new CalledRoutes(route, byComponent.keySet()), source, isLed);
            String cause = isLed ? "its leadership has ended" : "it has lost its lease or got none in time";
            for (String warning : outlook.warnings()) {
                LOG.warn(
                        "Route '{}' can lose messages: a good exchange fails if {}, and {}",
                        route.getRouteId(),
                        cause,
                        warning);
            }
            if (source.has(Trait.CAN_WAIT)) {
                SourceRoute examined = new SourceRoute(route, outlook);
                byId.put(route.getRouteId(), examined);
                outlook.holdingComponents().forEach(component -> prepare(route, examined, component));
            }
        } catch (RuntimeException | LinkageError unreadable) {
            LOG.warn(
                    "Route '{}' could not be examined, so an outage of Redis may fail its exchanges",
                    route.getRouteId(),
                    unreadable);
        }
    }

    /** Gives a route that has a time-out its clock, and warns of what holding back would cost it. */
    private void prepare(Route route, SourceRoute examined, String component) {
        OutageOutlook outlook = examined.outlook();
        Limit limit = outlook.ofConsumer().orShorter(outlook.ofDelivery()).orShorter(outlook.ofTransactions());
        if (limit.equals(Limit.HOUR) && !outlook.holdsTransaction()) {
            return;
        }
        HoldBack holdBack = byComponent.get(route.getCamelContext().getComponent(component));
        if (holdBack == null || !holdBack.isWanted()) {
            return;
        }
        if (outlook.holdsTransaction()) {
            LOG.warn(
                    "Route '{}' waits for a lock inside a transaction. During an outage of Redis, each waiting exchange keeps"
                            + " its database connection, so the pool can run empty. Lock first, and then call a direct: route"
                            + " that begins the transaction with transacted()",
                    route.getRouteId());
        }
        examined.origins().use(holdBack.ticker());
        Duration wait = holdBack.takeoverWait();
        if (limit.time().compareTo(wait) < 0) {
            LOG.warn(
                    "Route '{}' can hold an exchange back for only {} ms, because of {}. After a fail-over of Redis, locks"
                            + " wait for {} ms, so good exchanges would fail. Raise that time-out to more than {} ms, or lower maxTtl and addressLag",
                    route.getRouteId(),
                    limit.time().toMillis(),
                    limit.cause(),
                    wait.toMillis(),
                    wait.toMillis() * 5 / 4);
        }
    }

    @Override
    public void onRoutesRemove(Collection<Route> routes) {
        routes.forEach(route -> byId.remove(route.getRouteId()));
    }

    @Override
    public void onServiceAdd(CamelContext context, Service added, @Nullable Route route) {
        if (route != null && added.equals(route.getConsumer())) {
            RouteStop.watch(route);
        }
    }
}
