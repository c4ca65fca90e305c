// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import io.camelredlock.component.internal.support.camel.Contexts;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.NamedNode;
import org.apache.camel.model.CatchDefinition;
import org.apache.camel.model.FinallyDefinition;
import org.apache.camel.model.OnExceptionDefinition;
import org.apache.camel.model.OnWhenDefinition;
import org.apache.camel.model.ProcessorDefinitionHelper;
import org.apache.camel.model.RollbackDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.TryDefinition;
import org.apache.camel.model.errorhandler.DeadLetterChannelDefinition;
import org.apache.camel.support.LanguageHelper;
import org.apache.camel.util.ObjectHelper;
import org.jspecify.annotations.Nullable;

/**
 * The kind of handler that is about to get the failure of a step. Only the step's own route counts. If the failure
 * reaches a calling route, the step that has made the call asks again.
 */
public enum NextHandler {

    /** No handler of this route would end the failure. */
    NONE,

    /** A doCatch or onException names one of our exceptions, so its author knows what it gets. */
    NAMED,

    /**
     * A handler that Camel will run in any case: a doCatch for all exceptions, which no flag can skip, or a clause that
     * throws again.
     */
    UNSKIPPED,

    /** A dead letter channel or an onException would end the failure without naming it. */
    CATCH_ALL;

    private static final String OUR_PACKAGES = "io.camelredlock.";

    /** Returns the handler for the exception with which the step has failed. */
    public static NextHandler of(NamedNode step, Exchange failed) {
        for (NamedNode inner = step; inner != null; inner = inner.getParent()) {
            if (inner.getParent() instanceof TryDefinition block
                    && !(inner instanceof CatchDefinition || inner instanceof FinallyDefinition)) {
                for (CatchDefinition clause : block.getCatchClauses()) {
                    if (catches(clause, clause.getOnWhen(), failed, _ -> true)) {
                        boolean rollsBack = clause.getOutputs().stream().anyMatch(RollbackDefinition.class::isInstance);
                        return catches(clause, null, failed, NextHandler::isOurs) && !rollsBack ? NAMED : UNSKIPPED;
                    }
                }
            }
        }
        return ofRoute(ProcessorDefinitionHelper.getRoute(step), failed);
    }

    /** Returns the handler of the route for the exception of the exchange, or else for the one that it has caught. */
    public static NextHandler ofRoute(String routeId, Exchange failed) {
        return ofRoute(Contexts.modelOf(failed.getContext()).getRouteDefinition(routeId), failed);
    }

    /** If several clauses fit, it assumes the one that is worst for the item, unless one names our exception. */
    private static NextHandler ofRoute(@Nullable RouteDefinition route, Exchange failed) {
        List<OnExceptionDefinition> fitting = clausesFor(route, failed);
        if (fitting.stream().anyMatch(clause -> catches(clause, null, failed, NextHandler::isOurs))) {
            return NAMED;
        }
        boolean hasDeadLetters =
                StepDefinitions.errorHandlerInForce(failed.getContext(), route) instanceof DeadLetterChannelDefinition;
        if (fitting.isEmpty()) {
            return hasDeadLetters ? CATCH_ALL : NONE;
        }
        if (fitting.stream().anyMatch(clause -> ends(clause, hasDeadLetters))) {
            return CATCH_ALL;
        }
        return fitting.stream().anyMatch(NextHandler::throwsAgain) ? UNSKIPPED : NONE;
    }

    /** Returns the onException clauses of the route that fit the exception of the exchange. */
    static List<OnExceptionDefinition> clausesFor(@Nullable RouteDefinition route, Exchange failed) {
        return Stream.ofNullable(route)
                .flatMap(known -> known.getOutputs().stream())
                .filter(OnExceptionDefinition.class::isInstance)
                .map(OnExceptionDefinition.class::cast)
                .filter(clause -> catches(clause, clause.getOnWhen(), failed, _ -> true))
                .toList();
    }

    /** A clause without steps leaves the failure to the dead letter channel, which also makes "handled" the default. */
    private static boolean ends(OnExceptionDefinition clause, boolean hasDeadLetters) {
        return (hasDeadLetters && clause.getOutputs().isEmpty())
                || (!throwsAgain(clause)
                        && (StepDefinitions.mayHandle(clause, hasDeadLetters) || StepDefinitions.mayContinue(clause)));
    }

    private static boolean throwsAgain(OnExceptionDefinition clause) {
        return clause.getOutputs().stream().anyMatch(StepDefinitions::fails);
    }

    /** Whether the block is a doCatch or onException that can end a failure. */
    public static boolean canEndFailure(NamedNode block) {
        return block instanceof OnExceptionDefinition clause
                ? ends(clause, false)
                : block instanceof CatchDefinition caught
                        && caught.getOutputs().stream().noneMatch(StepDefinitions::fails);
    }

    /** Whether the block can end a failure, and names none of our exceptions. */
    public static boolean hidesFailure(NamedNode block) {
        return canEndFailure(block) && StepDefinitions.caughtBy(block).stream().noneMatch(NextHandler::isOurs);
    }

    /** Whether the block is a doCatch or onException that names this exception of ours, or a superclass of ours. */
    public static boolean names(NamedNode block, Class<?> exception) {
        return lists(block, exception, NextHandler::isOurs);
    }

    /** Whether the step is a dead letter channel, or a clause that would end this exception without naming it. */
    public static boolean isCatchAll(OutlineStep step, Class<?> exception) {
        return step.isDeadLetterChannel()
                || (hidesFailure(step.definition) && lists(step.definition, exception, _ -> true));
    }

    private static boolean isOurs(String type) {
        return type.startsWith(OUR_PACKAGES);
    }

    private static boolean catches(
            NamedNode clause, @Nullable OnWhenDefinition when, Exchange failed, Predicate<String> counts) {
        for (Throwable cause : ObjectHelper.createExceptionIterable(LanguageHelper.exception(failed))) {
            if (lists(clause, cause.getClass(), counts)) {
                return when == null || holds(when, failed);
            }
        }
        return false;
    }

    static boolean lists(NamedNode clause, Class<?> exception, Predicate<String> counts) {
        List<String> listed = StepDefinitions.caughtBy(clause);
        for (Class<?> type = exception; type != null; type = type.getSuperclass()) {
            if (listed.contains(type.getName()) && counts.test(type.getName())) {
                return true;
            }
        }
        return false;
    }

    private static boolean holds(OnWhenDefinition when, Exchange failed) {
        try {
            return when.getExpression().matches(failed);
        } catch (RuntimeException unreadable) {
            return false;
        }
    }
}
