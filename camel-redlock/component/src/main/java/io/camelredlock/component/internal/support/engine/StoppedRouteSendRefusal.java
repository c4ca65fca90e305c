// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.engine;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import org.apache.camel.CamelContext;
import org.apache.camel.Consumer;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.support.LifecycleStrategySupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a send to a stopped {@code direct:} route fail at once while the stop waits for the sender. A stopped context
 * refuses such a send, but one that is still stopping lets it wait 30 s for a consumer. So each endpoint gets a
 * consumer that refuses, which also ends a wait that has begun. Thread-safe.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
final class StoppedRouteSendRefusal extends LifecycleStrategySupport {

    private static final Logger LOG = LoggerFactory.getLogger(StoppedRouteSendRefusal.class);

    private final Queue<Consumer> refusers = new ConcurrentLinkedQueue<>();

    /**
     * The {@code direct:} endpoints that the context had before its stop. Camel forgets them before we wait, but the
     * producers of a template still use them.
     */
    private volatile List<Endpoint> earlier = List.of();

    private volatile boolean refusing;

    @Override
    public void onContextStopping(CamelContext context) {
        if (!context.isStopping() && !context.isStopped()) {
            earlier = context.getEndpoints().stream()
                    .filter(StoppedRouteSendRefusal::isDirect)
                    .toList();
        }
    }

    @Override
    public void onContextStarted(CamelContext context) {
        earlier = List.of();
    }

    @Override
    public void onEndpointAdd(Endpoint endpoint) {
        if (refusing) {
            refuseAt(endpoint);
        }
    }

    /**
     * Runs the wait, and refuses sends meanwhile if the context is stopping. Call this only after Camel has stopped the
     * routes, or while the context is not stopping.
     */
    void refuseSendsDuring(CamelContext context, Runnable wait) {
        try {
            if (context.isStopping()) {
                refusing = true;
                earlier.forEach(this::refuseAt);
                context.getEndpoints().forEach(this::refuseAt);
            }
            wait.run();
        } finally {
            if (refusing) {
                refusing = false;
                removeRefusers();
                forgetLateEndpoints(context);
            }
        }
    }

    /**
     * Removes the endpoints that sends have created during the stop. Camel would keep them for a restart, although
     * their component may be gone by then.
     */
    @SuppressWarnings("ReferenceEquality") // endpoints with one URI are equal
    private void forgetLateEndpoints(CamelContext context) {
        context.getEndpointRegistry().entrySet().stream()
                .filter(late ->
                        isDirect(late.getValue()) && earlier.stream().noneMatch(known -> known == late.getValue()))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(context.getEndpointRegistry()::remove);
    }

    private static boolean isDirect(Endpoint endpoint) {
        return endpoint.getEndpointUri().startsWith("direct:");
    }

    private void refuseAt(Endpoint endpoint) {
        try {
            if (isDirect(endpoint)) {
                Consumer refuser = endpoint.createConsumer(exchange -> refuse(exchange, endpoint));
                refuser.start();
                refusers.add(refuser);
            }
        } catch (Exception taken) {
            LOG.debug("{} gets no consumer that refuses, perhaps because it has one", endpoint, taken);
        }
        if (!refusing) {
            removeRefusers(); // the wait has ended meanwhile, and a restart needs the endpoint
        }
    }

    /** Fails the send, unless its sender has asked Camel to ignore a message that no route consumes. */
    private static void refuse(Exchange exchange, Endpoint endpoint) {
        if (!String.valueOf(exchange.getProperty(ExchangePropertyKey.TO_ENDPOINT))
                .contains("failIfNoConsumers=false")) {
            exchange.setException(
                    new RejectedExecutionException(
                            "Camel is stopping, and has already stopped the route from "
                                    + endpoint.getEndpointBaseUri()
                                    + ". Let a route call the work that sends, so that Camel waits for it, or end that work before Camel stops."));
        }
    }

    private void removeRefusers() {
        for (Consumer refuser = refusers.poll(); refuser != null; refuser = refusers.poll()) {
            refuser.stop();
        }
    }
}
