// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.stream.Stream;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.jspecify.annotations.Nullable;

/** Reads what waits in the queue of a {@code seda:} endpoint. It needs no class of camel-seda. */
public final class SedaQueues {

    /** Limits the cost of a look at a very large queue. */
    private static final int MOST_READ = 5_000;

    private SedaQueues() {}

    public static boolean hasBacklog(Endpoint endpoint) {
        BlockingQueue<?> queue = queueOf(endpoint);
        return queue != null && !queue.isEmpty();
    }

    /** Whether the queue is more than half full, and a sender would fail instead of waiting for room in it. */
    public static boolean mayOverflow(Endpoint endpoint) {
        return isHalfFull(endpoint) && hasSenderThatFails(endpoint, new HashSet<>());
    }

    private static boolean isHalfFull(Endpoint endpoint) {
        BlockingQueue<?> queue = queueOf(endpoint);
        return queue != null && queue.remainingCapacity() < queue.size();
    }

    /**
     * Asks the queued exchanges how they were sent, because each spelling of a queue's options is an endpoint of its
     * own. A sender that blocks may in turn be the consumer of a queue that overflows.
     */
    private static boolean hasSenderThatFails(Endpoint endpoint, Set<Endpoint> asked) {
        return asked.add(endpoint)
                && (queued(endpoint)
                                .map(SedaQueues::sentTo)
                                .distinct()
                                .anyMatch(uri ->
                                        !blocks(endpoint.getCamelContext().hasEndpoint(uri)))
                        || queued(endpoint)
                                .map(Exchange::getFromEndpoint)
                                .distinct()
                                .anyMatch(source ->
                                        source != null && isHalfFull(source) && hasSenderThatFails(source, asked)));
    }

    /** A sender with offerTimeout gives up. */
    private static boolean blocks(@Nullable Endpoint sender) {
        return sender != null
                && Boolean.TRUE.equals(EndpointInspector.option(sender, "blockWhenFull"))
                && Long.valueOf(0).equals(EndpointInspector.option(sender, "offerTimeout"));
    }

    /** Whether a sender may be waiting for room in the queue, or for the end of a queued exchange. */
    public static boolean mayHoldUpSender(Endpoint endpoint) {
        BlockingQueue<?> queue = queueOf(endpoint);
        return (queue != null && queue.remainingCapacity() == 0)
                || queued(endpoint)
                        .anyMatch(request -> request.getPattern().isOutCapable()
                                || sentTo(request).contains("waitForTaskToComplete=Always"));
    }

    /** Returns the first exchanges of the queue. A consumer may take one at any moment, so read only its properties. */
    public static Stream<Exchange> queued(Endpoint endpoint) {
        BlockingQueue<?> queue = queueOf(endpoint);
        return queue == null ? Stream.empty() : queue.stream().limit(MOST_READ).map(Exchange.class::cast);
    }

    /** Returns a copy of all that waits in the queue. */
    public static List<?> backlogOf(Endpoint endpoint) {
        BlockingQueue<?> queue = queueOf(endpoint);
        return queue == null ? List.of() : List.copyOf(queue);
    }

    /** Whether the exchange waits in the queue to which it was sent. */
    public static boolean contains(Exchange sent) {
        Endpoint endpoint = sent.getContext().hasEndpoint(sentTo(sent));
        BlockingQueue<?> queue = endpoint == null ? null : queueOf(endpoint);
        return queue != null && queue.contains(sent);
    }

    private static String sentTo(Exchange queued) {
        return String.valueOf(queued.getProperty(ExchangePropertyKey.TO_ENDPOINT));
    }

    private static @Nullable BlockingQueue<?> queueOf(Endpoint endpoint) {
        return EndpointInspector.option(endpoint, "queue") instanceof BlockingQueue<?> queue ? queue : null;
    }
}
