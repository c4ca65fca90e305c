// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.component.internal.exchange.source.RouteLeadership;
import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import org.apache.camel.Exchange;
import org.apache.camel.LoggingLevel;
import org.apache.camel.Route;
import org.apache.camel.RuntimeCamelException;
import org.apache.camel.spi.CamelLogger;
import org.apache.camel.support.DefaultEndpoint;
import org.apache.camel.support.LoggingExceptionHandler;
import org.apache.camel.util.ObjectHelper;
import org.jspecify.annotations.Nullable;

/**
 * Keeps Debezium from skipping a row that a former leader refuses. Debezium counts a failed row as done unless
 * its consumer's exception handler throws, so this class is that handler. It only logs any other failure, as Camel's
 * handler does. Thread-safe.
 *
 * <p>An exception ends the engine for good, so this throws only once {@code master:} has begun to stop the consumer.
 * That stop would also fail for an engine that has ended by itself, and leave a thread behind. If the next term begins
 * before that hears of the loss, no stop comes. So the row is offered to the route again every few seconds.
 */
public final class DebeziumRefusal extends LoggingExceptionHandler {

    private static final String LOG_OF_CONSUMER = "org.apache.camel.component.debezium.DebeziumConsumer";

    private final Route route;
    private final String namespace;

    private DebeziumRefusal(Route route, String namespace) {
        super(route.getCamelContext(), new CamelLogger(LOG_OF_CONSUMER, LoggingLevel.WARN));
        this.route = route;
        this.namespace = namespace;
    }

    /**
     * Installs this handler on a Debezium source behind {@code master:}. It leaves the application's own handler in
     * place, but replaces one of ours, which may be left over from a route that had the same endpoint. Returns
     * whether it has installed the handler.
     */
    public static boolean attachTo(Route route, String namespace) {
        if (RouteNamespaces.isMaster(route)
                && EndpointInspector.sourceOf(route.getEndpoint()) instanceof DefaultEndpoint source
                && EndpointInspector.isOf(source, "debezium")
                && (source.getExceptionHandler() == null || source.getExceptionHandler() instanceof DebeziumRefusal)
                && !source.isBridgeErrorHandler()) {
            source.setExceptionHandler(new DebeziumRefusal(route, namespace));
            return true;
        }
        return false;
    }

    @Override
    public void handleException(@Nullable String message, @Nullable Exchange row, Throwable failure) {
        Throwable remainingFailure = failure;
        while (row != null && isRefusal(remainingFailure)) {
            if (RouteLeadership.awaitStop(route, MasterRouteShutdown.delegateOf(route))
                    || Thread.currentThread().isInterrupted()) {
                throw new RuntimeCamelException(
                        "Route '" + route.getRouteId() + "' ends its Debezium engine, because its term is over."
                                + " The next leader reads the refused row again",
                        remainingFailure);
            }
            if (!RouteLeadership.takeRefusal(route, row)) {
                break; // a called route has refused it, and the earlier steps may have changed it
            }
            remainingFailure = offerAgain(row);
        }
        if (remainingFailure != null) {
            super.handleException(message, row, remainingFailure);
        }
    }

    private boolean isRefusal(@Nullable Throwable failure) {
        LeadershipLostException refusal = ObjectHelper.getException(LeadershipLostException.class, failure);
        return refusal != null && refusal.namespace().equals(namespace);
    }

    private @Nullable Exception offerAgain(Exchange row) {
        row.setException(null);
        row.setRouteStop(false);
        try {
            route.getProcessor().process(row);
            return row.getException();
        } catch (Exception failed) {
            return failed;
        }
    }
}
