// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.schedule;

import io.camelredlock.component.internal.exchange.completion.WorkOutcome;
import io.camelredlock.component.internal.support.camel.RouteStopState;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.support.ExchangeHelper;
import org.apache.camel.util.ObjectHelper;
import org.jspecify.annotations.Nullable;

/**
 * Tells {@link TickStep} what a stop means for a tick: whether a waiting tick must give up, so that it does not hold
 * Camel up, and whether the stop has cut the work off, so that the tick must run again. It looks at the route that
 * fired the tick and the route that has its step.
 */
final class TickStopRules {

    private final CamelContext context;
    private final List<Route> routes;

    TickStopRules(Exchange exchange, @Nullable Route from) {
        context = exchange.getContext();
        routes = Stream.of(from, ExchangeHelper.getRoute(exchange))
                .filter(Objects::nonNull)
                .toList();
        routes.forEach(RouteStopState::of); // notices a resumed route before a policy can pause it again
    }

    boolean areStopping() {
        return context.isStopping() || context.isStopped() || routes.stream().anyMatch(RouteStopState::isDue);
    }

    /** Whether a waiting tick must give up, because it would hold Camel up or could not run any more. */
    boolean endWait() {
        return areStopping()
                || routes.stream()
                        .anyMatch(route -> RouteStopState.of(route) == RouteStopState.SUSPENDED
                                || RouteStopState.closesConsumer(route));
    }

    /** Whether a stop ended the work, so that the tick must run again. A tick that failed by itself must not. */
    boolean haveCutOff(WorkOutcome outcome, @Nullable Throwable failure) {
        if (areStopping()) {
            // A forced stop ends loops and splits early, and not each of them leaves an exception behind.
            return outcome != WorkOutcome.DONE || context.getShutdownStrategy().isForceShutdown();
        }
        boolean wasAborted = ObjectHelper.getException(RejectedExecutionException.class, failure) != null
                || ObjectHelper.getException(InterruptedException.class, failure) != null;
        return wasAborted && routes.stream().anyMatch(RouteStopState::closesConsumer);
    }
}
