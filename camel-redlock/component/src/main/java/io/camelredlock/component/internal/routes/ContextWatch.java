// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import org.apache.camel.CamelContext;
import org.apache.camel.Route;
import org.apache.camel.Service;
import org.apache.camel.StatefulService;
import org.apache.camel.spi.RoutePolicy;
import org.apache.camel.support.LifecycleStrategySupport;
import org.apache.camel.support.service.BaseService;
import org.apache.camel.support.service.ServiceHelper;
import org.jspecify.annotations.Nullable;

/**
 * Reports the life cycle of a context to a cluster service. Camel itself informs the service too late or not at all.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
public final class ContextWatch extends LifecycleStrategySupport {

    /** Receives the changes. */
    public interface Listener {

        void contextStarted();

        /** Called before Camel stops the first route. */
        void contextStopping();

        /** Camel has removed the service without stopping it. */
        void serviceRemoved();
    }

    private final StatefulService service;
    private final Listener listener;

    public ContextWatch(StatefulService service, Listener listener) {
        this.service = service;
        this.listener = listener;
    }

    /** A supervising route controller starts neither route policies nor the service until a first route has started. */
    @Override
    public void onContextStarted(CamelContext context) {
        ServiceHelper.startService(context.hasServices(RoutePolicy.class));
        if (service instanceof BaseService base && base.isInit() && context.hasService(service)) {
            service.start();
        }
        listener.contextStarted();
    }

    @Override
    public void onServiceAdd(CamelContext context, Service added, @Nullable Route route) {
        if (route != null && added.equals(route.getConsumer()) && NamespaceRoutes.isMaster(route)) {
            MasterRoute.attachTo(route);
        }
    }

    /** Closes the {@code master:} routes first, because they may feed the aggregators of other routes. */
    @Override
    public void onContextStopping(CamelContext context) {
        context.getRoutes().forEach(route -> MasterRoute.of(route).ifPresent(MasterRoute::beginStop));
        listener.contextStopping();
    }

    @Override
    public void onServiceRemove(CamelContext context, Service removed, Route route) {
        if (removed == service) {
            listener.serviceRemoved();
        }
    }

    /** Camel shuts down only the services that were added to the context. */
    @Override
    public void onContextStopped(CamelContext context) {
        service.shutdown();
    }
}
