// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.internal.exchange.source.ExchangeTerms;
import io.camelredlock.component.internal.exchange.source.ItemShare;
import io.camelredlock.component.internal.exchange.source.OriginTracer;
import io.camelredlock.component.internal.exchange.source.SourceRoute;
import io.camelredlock.component.internal.exchange.work.HandlerSteps;
import io.camelredlock.component.internal.support.camel.CamelVersionCheck;
import io.camelredlock.component.internal.support.routes.StepDefinitions;
import io.camelredlock.core.LeaseLostException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.apache.camel.AsyncCallback;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.NamedNode;
import org.apache.camel.model.MulticastDefinition;
import org.apache.camel.model.ProcessorDefinitionHelper;
import org.apache.camel.model.RecipientListDefinition;
import org.apache.camel.model.SplitDefinition;
import org.apache.camel.model.errorhandler.DeadLetterChannelDefinition;
import org.apache.camel.support.ExchangeHelper;
import org.apache.camel.util.ObjectHelper;
import org.jspecify.annotations.Nullable;

/**
 * Fails an exchange at its next step once the term in which it began is over, and so leaves its item to the next
 * leader. An <i>item</i> is what the consumer has taken from its source, such as a file or a message, and a <i>part</i>
 * is a copy that the item's exchange waits for. The check acts only on routes whose source delivers the item again;
 * elsewhere a refusal would lose it. It also shows each exchange to {@link OriginTracer}. Thread-safe.
 *
 * <p>A step that fails after the term also counts as refused. {@code master:} interrupts the steps of a former leader,
 * and an error handler could not tell the result from bad input. {@link StoppedStepCheck} adds the failures between the
 * steps. Once a part is refused, its item fails after its present step, whatever a strategy has made of the failure. So
 * does an item whose acknowledgement could destroy another one, because its consumer has stopped.
 */
public final class EndedTermCheck {

    private static final Set<String> HANDLERS =
            Set.of("onException", "onCompletion", "doCatch", "doFinally", "intercept");

    /** The steps that run their children on copies for which nobody waits. */
    private static final Set<String> COLLECTING = Set.of("aggregate", "resequence");

    private final SourceRoutes routes;
    private final boolean isOutermost;
    private final boolean isCollected;
    private final boolean isOfHandler;
    private final boolean beginsHandler;
    private final boolean hasRecipients;
    private final boolean hasDeadLetters;
    private final boolean hidesSends;

    /** {@code path} has the short names of the step and of those around it, from the inside out. */
    public EndedTermCheck(CamelContext context, NamedNode step, List<String> path) {
        String parent = StepDefinitions.parentIn(path);
        routes = SourceRoutes.of(context);
        isOutermost = parent.equals("route");
        isCollected = COLLECTING.contains(parent);
        isOfHandler = !Collections.disjoint(path, HANDLERS);
        beginsHandler = StepDefinitions.beginsHandler(step);
        hasRecipients = step instanceof RecipientListDefinition;
        hasDeadLetters = hasRecipients
                && StepDefinitions.errorHandlerInForce(context, ProcessorDefinitionHelper.getRoute(step))
                        instanceof DeadLetterChannelDefinition;
        hidesSends = hidesSends(step) || hidesRejectedParts(step, context);
    }

    /**
     * Whether the step can succeed although a send was cut short. Its sends are no steps, so nothing checks them. A
     * stopped slip or router skips its remaining endpoints, and a strategy may drop a failure.
     */
    private static boolean hidesSends(NamedNode step) {
        return step instanceof RecipientListDefinition<?> list
                ? list.getAggregationStrategyBean() != null || list.getAggregationStrategy() != null
                : Set.of("routingSlip", "dynamicRouter").contains(step.getShortName());
    }

    /**
     * Whether the strategy of a split or multicast may drop a part that no check has seen. Camel 4.24 stops the error
     * handlers of the parts too, which then reject each part before its first step.
     */
    private static boolean hidesRejectedParts(NamedNode step, CamelContext context) {
        boolean hasStrategy = switch (step) {
            case SplitDefinition split ->
                split.getAggregationStrategyBean() != null || split.getAggregationStrategy() != null;
            case MulticastDefinition all ->
                all.getAggregationStrategyBean() != null || all.getAggregationStrategy() != null;
            default -> false;
        };
        return hasStrategy && !CamelVersionCheck.isBefore(String.valueOf(context.getVersion()), "4.23");
    }

    /**
     * Checks the exchange before the step. Returns the callback for the step, or null if it has failed the exchange.
     */
    public @Nullable AsyncCallback admit(Exchange exchange, AsyncCallback callback) {
        Object caught = beginsHandler ? exchange.getProperty(ExchangePropertyKey.EXCEPTION_CAUGHT) : null;
        if (caught instanceof LeadershipLostException || caught instanceof LeaseLostException) {
            // With the rollback mark, Camel would run only one step of a handler that leaves the failure in place.
            exchange.setRollbackOnly(false);
        }
        SourceRoute source = isOfHandler && caught == null ? null : routes.find(exchange);
        if (source == null || !source.outlook.needsOrigins()) {
            return callback;
        }
        boolean isInOwnRoute = source.route.equals(ExchangeHelper.getRoute(exchange));
        ExchangeTerms.ExchangeTerm term = termOf(exchange, source, isInOwnRoute && isOutermost);
        if (term == null) {
            return callback;
        }
        if (isOfHandler) {
            // This may be the only sign that the send to a recipient was interrupted.
            if (!(caught instanceof LeadershipLostException) && term.refuses()) {
                term.noteFailureOf(exchange);
            }
            return callback;
        }
        if (!isInOwnRoute && mayHandle(exchange)) {
            return watchInterrupt(exchange, term, callback);
        }
        if (term.refuses()) {
            term.fail(exchange);
            return null;
        }
        return done -> {
            boolean isCutShort = failsIfLate(exchange, source) && term.refuses();
            if (isCutShort && exchange.getException(LeadershipLostException.class) == null) {
                term.fail(exchange);
            }
            if (isInOwnRoute) {
                StoppedStepCheck.noteResult(exchange, term);
            }
            callback.done(done);
        };
    }

    /**
     * Whether the exchange must fail if its step has ended after the term. That holds for a step that has failed, and
     * for a success that may hide a loss or do harm.
     */
    private boolean failsIfLate(Exchange exchange, SourceRoute source) {
        boolean mayHideLoss = hidesSends || source.harmsIfLate || (hasRecipients && mayHaveHandledInterrupt(exchange));
        return exchange.isFailed() || mayHideLoss;
    }

    /**
     * Whether a handler without steps, such as a dead letter channel, may have taken the interrupted send to a
     * recipient. The result of a list shows only its first handled failure.
     */
    private boolean mayHaveHandledInterrupt(Exchange result) {
        return Boolean.TRUE.equals(result.getExchangeExtension().getErrorHandlerHandled())
                && (hasDeadLetters
                        || isInterrupt(result.getProperty(ExchangePropertyKey.EXCEPTION_CAUGHT, Throwable.class)));
    }

    /** Whether an error handler may have called this route, whose steps must then run even after the term. */
    private static boolean mayHandle(Exchange exchange) {
        return exchange.getProperty(ExchangePropertyKey.EXCEPTION_CAUGHT) != null || HandlerSteps.isInHandler(exchange);
    }

    /**
     * Returns a callback that turns an interrupt after the term into a refusal, so that it cannot pass for bad input.
     * The step seems to belong to an error handler, but Camel's marks outlast their handler, so it may be ordinary work
     * after all.
     */
    private static AsyncCallback watchInterrupt(
            Exchange exchange, ExchangeTerms.ExchangeTerm term, AsyncCallback callback) {
        return done -> {
            if (exchange.isFailed()
                    && (Thread.currentThread().isInterrupted() || isInterrupt(exchange.getException()))
                    && term.refuses()) {
                term.fail(exchange);
            }
            callback.done(done);
        };
    }

    private static boolean isInterrupt(@Nullable Throwable failure) {
        return ObjectHelper.getException(InterruptedException.class, failure) != null;
    }

    private ExchangeTerms.@Nullable ExchangeTerm termOf(Exchange exchange, SourceRoute source, boolean isOfConsumer) {
        OriginTracer.Trace trace = source.origins.follow(exchange, !isOfConsumer && !isCollected);
        if (!source.outlook.returnsToNextLeader()) {
            return null;
        }
        ItemShare item = trace.share();
        if (isOfConsumer && item != null) {
            source.terms.beginTerm(exchange, item);
        }
        return source.terms.termOf(trace.origin());
    }
}
