// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

import java.util.UUID;
import java.util.function.Function;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.AggregateDefinition;
import org.apache.camel.model.OnCompletionDefinition;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;

/** The ways in which work leaves the consumer's thread, or follows the last step. */
enum Flow {
    SAME_THREAD,
    THREADS,
    PARALLEL_SPLIT,
    LOCK_STEP,
    ON_COMPLETION,
    PARALLEL_ON_COMPLETION,
    AGGREGATE,
    WIRE_TAP,
    SEDA,
    SEDA_BEHIND_DIRECT,
    SEDA_IN_NAMESPACE,
    /** A control: the queued work goes on until the next leader has read. */
    LONG_SEDA,
    /** A control: the aggregator lacks {@code forceCompletionOnStop}. */
    FORGETFUL_AGGREGATE;

    boolean isControl() {
        return this == LONG_SEDA || this == FORGETFUL_AGGREGATE;
    }

    boolean leavesNamespace() {
        return this == SEDA || this == SEDA_BEHIND_DIRECT || this == LONG_SEDA;
    }

    boolean worksAfterAcknowledgement() {
        return this == ON_COMPLETION || this == PARALLEL_ON_COMPLETION || this == AGGREGATE || this == WIRE_TAP;
    }

    /** Adds the steps and further routes, and returns the place of the work. */
    ProcessorDefinition<?> extend(
            RouteDefinition route, RouteBuilder routes, Function<String, RouteDefinition> clustered) {
        return switch (this) {
            case SAME_THREAD -> route;
            case THREADS -> route.threads(1);
            case PARALLEL_SPLIT -> route.split(routes.body()).parallelProcessing();
            case LOCK_STEP -> route.to("redlock:" + UUID.randomUUID());
            case ON_COMPLETION -> onCompletion(route);
            case PARALLEL_ON_COMPLETION -> onCompletion(route).parallelProcessing();
            case AGGREGATE -> aggregate(route, routes).forceCompletionOnStop();
            case FORGETFUL_AGGREGATE -> aggregate(route, routes);
            case WIRE_TAP -> {
                route.wireTap("direct:work");
                yield routes.from("direct:work").delay(800).syncDelayed(); // outlasts the acknowledgement and the close
            }
            case SEDA, LONG_SEDA -> send(route, "seda:work", routes::from);
            case SEDA_BEHIND_DIRECT -> send(send(route, "direct:queue", routes::from), "seda:work", routes::from);
            case SEDA_IN_NAMESPACE -> send(route, "seda:work", clustered);
        };
    }

    private static RouteDefinition send(RouteDefinition sender, String uri, Function<String, RouteDefinition> from) {
        sender.to(uri);
        return from.apply(uri);
    }

    private static OnCompletionDefinition onCompletion(RouteDefinition route) {
        return route.process(lastStep -> {}).onCompletion().onCompleteOnly();
    }

    /** Its group is always open when the event comes. */
    private static AggregateDefinition aggregate(RouteDefinition route, RouteBuilder routes) {
        return route.aggregate(routes.constant("all"), AggregationStrategies.string(","))
                .completionSize(Integer.MAX_VALUE);
    }
}
