// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.camel.CamelContext;
import org.apache.camel.Route;

/**
 * Lets the exchanges of {@code master:} routes finish when the context stops. Camel cannot suspend a {@code master:}
 * consumer, so it stops all steps of the route with it, and they reject the inflight exchanges. This class suspends the
 * delegates first and waits, within the shutdown timeout.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
public final class InflightMasterExchanges {

    private final ShutdownTimeout time;
    private final List<Route> routes;

    private InflightMasterExchanges(ShutdownTimeout time, List<Route> routes) {
        this.time = time;
        this.routes = routes;
    }

    public static InflightMasterExchanges suspendConsumers(CamelContext context) {
        ShutdownTimeout time = ShutdownTimeout.of(context); // suspending counts too
        List<Route> suspended = context.getRoutes().stream()
                .filter(NamespaceRoutes::isMaster)
                .filter(route -> MasterConsumers.suspend(route.getConsumer()))
                .toList();
        return new InflightMasterExchanges(time, suspended);
    }

    /** Waits until the exchanges have completed. */
    public void await(CamelContext context, ScheduledExecutorService timers) {
        if (routes.isEmpty()) {
            return;
        }
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Drain drain =
                new Drain(routes.stream().map(WatchedRoute::work).toList(), () -> true, () -> ended.complete(null));
        drain.drained().thenAccept(ended::complete);
        drain.start(timers);
        try {
            ended.get(time.spendableMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException late) {
            // Camel waits next and logs the inflight exchanges.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            drain.cancel();
            time.leaveTheRest(context);
        }
    }
}
