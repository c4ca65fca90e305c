// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.ErrorHandlerFactory;
import org.apache.camel.NamedNode;
import org.apache.camel.NoSuchBeanException;
import org.apache.camel.Processor;
import org.apache.camel.builder.ExpressionClause;
import org.apache.camel.builder.ValueBuilder;
import org.apache.camel.model.CatchDefinition;
import org.apache.camel.model.CircuitBreakerDefinition;
import org.apache.camel.model.IdempotentConsumerDefinition;
import org.apache.camel.model.OnExceptionDefinition;
import org.apache.camel.model.OnFallbackDefinition;
import org.apache.camel.model.OutputNode;
import org.apache.camel.model.PolicyDefinition;
import org.apache.camel.model.RollbackDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.ThrowExceptionDefinition;
import org.apache.camel.model.TransactedDefinition;
import org.apache.camel.model.errorhandler.RefErrorHandlerDefinition;
import org.apache.camel.model.language.ConstantExpression;
import org.apache.camel.model.language.ExpressionDefinition;
import org.apache.camel.model.language.SimpleExpression;
import org.apache.camel.processor.Pipeline;
import org.apache.camel.processor.RecipientList;
import org.apache.camel.spi.TransactedPolicy;
import org.apache.camel.support.EndpointHelper;
import org.apache.camel.util.ObjectHelper;
import org.jspecify.annotations.Nullable;

/**
 * Answers questions about the definition of one step, such as which exceptions it catches or whether it begins a
 * transaction. The checks of a route ask them. So do our wrappers of steps, while Camel creates the route and no
 * outline exists.
 */
public final class StepDefinitions {

    private StepDefinitions() {}

    /** Returns the names of the exceptions that a doCatch or onException lists; empty for any other step. */
    public static List<String> caughtBy(NamedNode step) {
        if (step instanceof CatchDefinition clause) {
            Stream<String> ofClasses = Stream.ofNullable(clause.getExceptionClasses())
                    .flatMap(List::stream)
                    .map(Class::getName);
            return Stream.concat(ofClasses, clause.getExceptions().stream()).toList();
        }
        return step instanceof OnExceptionDefinition clause ? clause.getExceptions() : List.of();
    }

    /**
     * Returns the policy or the repository of the step, which it looks for in the order in which Camel does. For a
     * transacted step, null means that Camel uses the only transaction manager with its defaults.
     */
    public static @Nullable Object beanOf(CamelContext context, NamedNode step) {
        return switch (step) {
            case PolicyDefinition block -> bean(context, block.getPolicy(), block.getRef());
            case IdempotentConsumerDefinition once ->
                bean(context, once.getIdempotentRepositoryBean(), once.getIdempotentRepository());
            case TransactedDefinition block ->
                block.getPolicy() != null || ObjectHelper.isNotEmpty(block.getRef())
                        ? bean(context, block.getPolicy(), block.getRef())
                        : bean(
                                context,
                                context.getRegistry().findSingleByType(TransactedPolicy.class),
                                TransactedDefinition.PROPAGATION_REQUIRED);
            case null, default -> null;
        };
    }

    /** Whether the step begins or joins a transaction, given its bean. */
    public static boolean isTransaction(NamedNode step, @Nullable Object bean) {
        return step instanceof TransactedDefinition || bean instanceof TransactedPolicy;
    }

    /** Whether the clause can mark a failure as handled. {@code byDefault} is the answer for one that does not say. */
    public static boolean mayHandle(OnExceptionDefinition clause, boolean byDefault) {
        Object handled =
                clause.getHandled() != null ? clause.getHandled().getExpressionType() : clause.getHandledPolicy();
        return handled == null ? byDefault : mayHold(handled);
    }

    /** Whether the step only marks the exchange for rollback. Unlike {@code rollback()}, that sets no exception. */
    private static boolean marksRollback(NamedNode step) {
        return step instanceof RollbackDefinition rollback
                && (Boolean.parseBoolean(rollback.getMarkRollbackOnly())
                        || Boolean.parseBoolean(rollback.getMarkRollbackOnlyLast()));
    }

    /** Whether the step leaves an exception on the exchange. */
    public static boolean fails(NamedNode step) {
        return step instanceof ThrowExceptionDefinition || (step instanceof RollbackDefinition && !marksRollback(step));
    }

    /** Whether the clause can let the route go on after a failure. */
    public static boolean mayContinue(OnExceptionDefinition clause) {
        Object continued =
                clause.getContinued() != null ? clause.getContinued().getExpressionType() : clause.getContinuedPolicy();
        return continued != null && mayHold(continued);
    }

    /**
     * Whether the predicate can be true. It cannot be evaluated without an exchange, so only Camel's own forms of a
     * constant false are ruled out.
     */
    private static boolean mayHold(Object predicate) {
        // On Camel 4.18 this predicate shows its value only as text. Camel 4.22 keeps a constant in the model instead.
        Object never = new OnExceptionDefinition().handled(false).getHandledPolicy();
        return !(never != null
                        && never.getClass().isInstance(predicate)
                        && never.toString().equals(predicate.toString()))
                && textOf(predicate)
                        .filter(text -> text.strip().equalsIgnoreCase("false"))
                        .isEmpty();
    }

    /**
     * Returns the short name of the block around a step. {@code path} has the short names of the step and of those
     * around it, from the inside out. A doTry does not count, because Camel lets nobody wrap it.
     */
    public static String parentIn(List<String> path) {
        for (String name : path.subList(1, path.size())) {
            if (!name.equals("doTry")) {
                return name;
            }
        }
        return "route";
    }

    public static boolean beginsHandler(NamedNode step) {
        return step.getParent() instanceof OnExceptionDefinition handler
                && handler.getOutputs().indexOf(step) == 0;
    }

    /** Returns the innermost onException, doCatch or fallback around the step, if any. */
    public static @Nullable NamedNode handlerAround(@Nullable NamedNode block) {
        if (block == null || block instanceof OnExceptionDefinition || block instanceof CatchDefinition) {
            return block;
        }
        OnFallbackDefinition fallback =
                block.getParent() instanceof CircuitBreakerDefinition breaker ? breaker.getOnFallback() : null;
        return fallback != null && fallback.getOutputs().contains(block) ? fallback : handlerAround(block.getParent());
    }

    public static boolean isFirstIn(NamedNode handler, NamedNode step) {
        return handler instanceof OutputNode block && block.getOutputs().indexOf(step) == 0;
    }

    /**
     * Returns the recipientList that the processor stands for, if any. Camel puts it into a pipeline, behind the step
     * that computes the recipients.
     */
    public static Optional<RecipientList> recipientListIn(Processor plain) {
        List<Processor> steps =
                plain instanceof Pipeline pipeline && pipeline.hasNext() ? pipeline.next() : List.of(plain);
        for (Processor step : steps) {
            if (step instanceof RecipientList list) {
                return Optional.of(list);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the error handler of a route, and follows a reference to a bean. Null if that names no bean, and so
     * stands for the error handler of the context.
     */
    public static @Nullable Object errorHandler(CamelContext context, @Nullable ErrorHandlerFactory declared) {
        return declared instanceof RefErrorHandlerDefinition named ? bean(context, null, named.getRef()) : declared;
    }

    /** Returns the error handler of the route, or else that of the context. */
    public static @Nullable Object errorHandlerInForce(CamelContext context, @Nullable RouteDefinition route) {
        Object own = route == null ? null : errorHandler(context, route.getErrorHandlerFactory());
        return own != null ? own : context.getCamelContextExtension().getErrorHandlerFactory();
    }

    /**
     * Looks up the bean of a reference. It ignores {@code #class:}, because resolving that would create a second bean.
     */
    private static @Nullable Object bean(CamelContext context, @Nullable Object given, @Nullable String ref) {
        try {
            String name = given != null || ref == null ? null : context.resolvePropertyPlaceholders(ref);
            return name == null || name.startsWith("#class:")
                    ? given
                    : EndpointHelper.resolveReferenceParameter(context, name, Object.class, false);
        } catch (IllegalArgumentException | NoSuchBeanException parameterOfTemplate) {
            return null;
        }
    }

    /** Returns the text of a constant or of a simple expression. */
    public static Optional<String> textOf(@Nullable Object expression) {
        return switch (expression) {
            case ValueBuilder builder -> textOf(builder.getExpression());
            case ExpressionClause<?> clause -> textOf(clause.getExpressionType());
            case ConstantExpression constant -> Optional.ofNullable(constant.getExpression());
            case SimpleExpression simple -> Optional.ofNullable(simple.getExpression());
            case ExpressionDefinition wrapper ->
                textOf(wrapper.getExpressionValue() != null ? wrapper.getExpressionValue() : wrapper.getPredicate());
            case null, default -> Optional.empty();
        };
    }
}
