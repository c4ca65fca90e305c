// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.ShutdownStrategy;
import org.apache.camel.support.LifecycleStrategySupport;
import org.apache.camel.util.StopWatch;

/**
 * Lets the exchanges of {@code master:} routes finish when the context stops. Camel cannot suspend a {@code master:}
 * consumer, so it stops all steps of the route with it, and they reject the inflight exchanges. This class suspends the
 * delegates first and waits, and subtracts that wait from Camel's shutdown timeout.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
public final class InflightMasterExchanges extends LifecycleStrategySupport {

    /** Camel keeps a fifth of the timeout, so that one hanging exchange does not use up the time of all other routes. */
    private static final int PARTS = 5;

    private final StopWatch watch = new StopWatch();
    private final ShutdownStrategy shutdown;
    private final long timeout;
    private final TimeUnit unit;
    private List<WatchedRoute> routes = List.of();

    public InflightMasterExchanges(ShutdownStrategy shutdown) {
        this.shutdown = shutdown;
        this.timeout = shutdown.getTimeout();
        this.unit = shutdown.getTimeUnit();
    }

    public void suspendConsumers(CamelContext context) {
        routes = context.getRoutes().stream()
                .filter(route -> NamespaceRoutes.isMaster(route) && MasterConsumers.suspend(route.getConsumer()))
                .map(WatchedRoute::work)
                .toList();
    }

    /** Waits until the exchanges have completed. */
    public void await(CamelContext context, ScheduledExecutorService timers) {
        if (routes.isEmpty()) {
            return;
        }
        CompletableFuture<Void> forced = new CompletableFuture<>();
        Drain drain = new Drain(routes, () -> true, () -> forced.complete(null));
        drain.poll(timers);
        long millis = unit.toMillis(timeout);
        try {
            CompletableFuture.anyOf(drain.drained(), forced).get(millis - millis / PARTS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException late) {
            // Camel waits next and logs the inflight exchanges.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            drain.cancel();
            shutdown.setTimeout(Math.max(1, millis - watch.taken()));
            shutdown.setTimeUnit(TimeUnit.MILLISECONDS);
            context.addLifecycleStrategy(this);
        }
    }

    /** Restores the timeout, because the context may restart. */
    @Override
    public void onContextStopped(CamelContext context) {
        shutdown.setTimeout(timeout);
        shutdown.setTimeUnit(unit);
        context.getLifecycleStrategies().remove(this);
    }
}
