// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.camel.Exchange;
import org.apache.camel.NamedNode;
import org.apache.camel.Route;
import org.apache.camel.model.MulticastDefinition;
import org.apache.camel.model.OnCompletionDefinition;
import org.apache.camel.model.OnExceptionDefinition;
import org.apache.camel.model.OutputNode;
import org.apache.camel.model.ProcessorDefinitionHelper;
import org.apache.camel.model.RecipientListDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.SplitDefinition;
import org.apache.camel.model.errorhandler.NoErrorHandlerDefinition;
import org.apache.camel.support.ExchangeHelper;
import org.jspecify.annotations.Nullable;

/**
 * Predicts whether a handler would get one kind of failure of a lock step, and could store the item. Any handler may do
 * so that does more than log or change the message, also in the routes that it calls. Declare an instance as a
 * constant, like a {@link StepSearch}. Thread-safe.
 */
public final class StoringHandlers {

    private static final Set<String> STORE_NOTHING = Set.of(("route onException doCatch onFallback onCompletion choice"
                    + " filter log stop delay setBody transform convertBodyTo marshal setHeader setHeaders setProperty"
                    + " setVariable setVariables removeHeader removeHeaders removeProperty removeProperties")
            .split(" "));

    private static final StepSearch STORING_STEPS = StepSearch.of(
            step -> !step.isDeadLetterChannel() && !step.is("onException", "onCompletion", "intercept"),
            StoringHandlers::sendsOrProcesses);

    private static final StepSearch STOPPING_PARTS = StepSearch.anywhere(step -> switch (step.definition) {
        case SplitDefinition split -> !OutlineStep.isOff(split.getStopOnException());
        case MulticastDefinition all -> !OutlineStep.isOff(all.getStopOnException());
        case RecipientListDefinition<?> list -> !OutlineStep.isOff(list.getStopOnException());
        default -> false;
    });

    private final Class<?> failure;
    private final StepSearch aroundLocks = StepSearch.anywhere(this::guardsLock);
    private final StepSearch ofAnyRoute = StepSearch.anywhere(step -> step.is("route") && hasOwnHandler(step));

    public StoringHandlers(Class<?> failure) {
        this.failure = failure;
    }

    /** Asks about an item of the source route that waits in a step of the other route, if that is known. */
    public boolean existFor(Route source, @Nullable Route waitsIn) {
        OutlineStep first = rootOf(source).orElse(null);
        OutlineStep last = rootOf(waitsIn).orElse(null);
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

    /** Whether the onException or the dead letter channel that takes the failure in this route would store it. */
    public static boolean ofRouteStores(String routeId, Exchange failed) {
        OutlineStep root = rootOf(failed.getContext().getRoute(routeId)).orElse(null);
        if (root == null) {
            return false;
        }
        boolean deadLettersStore =
                root.children.stream().anyMatch(step -> step.isDeadLetterChannel() && mayStore(step));
        List<OnExceptionDefinition> clauses = NextHandler.clausesFor((RouteDefinition) root.definition, failed);
        return clauses.isEmpty()
                ? deadLettersStore
                : clauses.stream()
                        .allMatch(clause -> clause.getOutputs().isEmpty()
                                ? deadLettersStore && !StepDefinitions.mayContinue(clause)
                                : storesIn(root, clause));
    }

    /** Whether this onException, doCatch or fallback, which the exchange has reached, would store it. */
    public static boolean blockStores(NamedNode handler, Exchange exchange) {
        RouteDefinition own = ProcessorDefinitionHelper.getRoute(handler); // null for a clause that routes share
        Route route = own == null
                ? ExchangeHelper.getRoute(exchange)
                : exchange.getContext().getRoute(own.getRouteId());
        return rootOf(route).filter(root -> storesIn(root, handler)).isPresent();
    }

    /** Whether the items of the route may lose their remaining parts if a handler of a route takes one part. */
    public static boolean mayDropParts(Route source) {
        return rootOf(source).map(STOPPING_PARTS::findsFrom).orElse(true);
    }

    /** A clause that continues would do the work without its lock. */
    private static boolean storesIn(OutlineStep root, NamedNode handler) {
        return !(handler instanceof OnExceptionDefinition clause && StepDefinitions.mayContinue(clause))
                && handler instanceof OutputNode block
                && root.nested()
                        .anyMatch(
                                step -> block.getOutputs().contains(step.definition) && STORING_STEPS.findsFrom(step));
    }

    private static Optional<OutlineStep> rootOf(@Nullable Route route) {
        return Optional.ofNullable(route)
                .flatMap(known -> RouteOutlines.of(known.getCamelContext()).find(known))
                .map(RouteOutline::root);
    }

    private boolean hasOwnHandler(OutlineStep route) {
        return route.children.stream().anyMatch(this::stores);
    }

    /** Whether the step also gets the failures of the routes that are called inside it. */
    private boolean guardsLock(OutlineStep step) {
        if (step.definition instanceof OnCompletionDefinition block) {
            return !Boolean.parseBoolean(block.getOnCompleteOnly()) && mayStore(step);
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
                        || NextHandler.lists(handler.definition, failure, _ -> true))
                && mayStore(handler);
    }

    private static boolean mayStore(OutlineStep handler) {
        return sendsOrProcesses(handler) || handler.next().stream().anyMatch(STORING_STEPS::findsFrom);
    }

    private static boolean sendsOrProcesses(OutlineStep step) {
        return step.is("to")
                ? step.called().isEmpty()
                        && step.targets.stream()
                                .anyMatch(target -> !target.uri().startsWith("log:"))
                : !STORE_NOTHING.contains(step.definition.getShortName());
    }
}
