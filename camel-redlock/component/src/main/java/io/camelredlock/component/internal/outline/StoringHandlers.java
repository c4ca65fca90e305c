// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outline;

import org.apache.camel.Route;
import org.apache.camel.model.OnCompletionDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.errorhandler.NoErrorHandlerDefinition;
import org.jspecify.annotations.Nullable;

/**
 * Predicts whether a handler would get one kind of failure of a lock step, and could store the item. Any handler that
 * does more than log may store it. Declare an instance as a constant, like a {@link StepSearch}. Thread-safe.
 */
public final class StoringHandlers {

    private final Class<?> failure;
    private final StepSearch aroundLocks = StepSearch.anywhere(this::guardsLock);
    private final StepSearch ofAnyRoute = StepSearch.anywhere(step -> step.is("route") && hasOwnHandler(step));

    public StoringHandlers(Class<?> failure) {
        this.failure = failure;
    }

    /** Asks about an item of the source route that waits in a step of the other route, if that is known. */
    public boolean existFor(Route source, @Nullable Route waitsIn) {
        RouteOutlines outlines = RouteOutlines.of(source.getCamelContext());
        OutlineStep first = outlines.find(source).map(RouteOutline::root).orElse(null);
        OutlineStep last = waitsIn == null
                ? null
                : outlines.find(waitsIn).map(RouteOutline::root).orElse(null);
        if (first == null || last == null) {
            return true;
        }
        // Camel gives a failure to the error handler of a caller only if the called route has none.
        boolean passesOn = StepDefinitions.errorHandlerInForce(last.context(), (RouteDefinition) last.definition)
                instanceof NoErrorHandlerDefinition;
        return hasOwnHandler(last)
                || aroundLocks.findsFrom(first)
                || aroundLocks.findsFrom(last)
                || (passesOn && ofAnyRoute.findsFrom(first));
    }

    private boolean hasOwnHandler(OutlineStep route) {
        return route.children.stream().anyMatch(this::stores);
    }

    /** Whether the step also gets the failures of the routes that are called inside it. */
    private boolean guardsLock(OutlineStep step) {
        if (step.definition instanceof OnCompletionDefinition block) {
            return !Boolean.parseBoolean(block.getOnCompleteOnly()) && doesMoreThanLog(step);
        }
        // A computed URI may lead to a lock too.
        return step.is("doTry", "circuitBreaker")
                && step.children.stream().anyMatch(this::stores)
                && (StepSearch.LOCKS.findsFrom(step) || step.nested().anyMatch(StoringHandlers::sendsAnywhere));
    }

    private static boolean sendsAnywhere(OutlineStep step) {
        return step.is("toD", "enrich", "recipientList", "routingSlip", "dynamicRouter");
    }

    private boolean stores(OutlineStep handler) {
        return (handler.isDeadLetterChannel()
                        || handler.is("onFallback")
                        || NextHandler.lists(handler.definition, failure, any -> true))
                && doesMoreThanLog(handler);
    }

    private static boolean doesMoreThanLog(OutlineStep handler) {
        return handler.nested()
                .filter(step -> !step.is("onException", "doCatch", "onFallback", "onCompletion", "log", "stop"))
                .anyMatch(step -> !step.is("to")
                        || step.targets.stream()
                                .anyMatch(target -> !target.uri().startsWith("log:")));
    }
}
