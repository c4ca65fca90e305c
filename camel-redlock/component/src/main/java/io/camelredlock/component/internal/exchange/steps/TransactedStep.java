// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.steps;

import io.camelredlock.component.internal.exchange.completion.WorkEnd;
import io.camelredlock.component.internal.exchange.completion.WorkOutcome;
import io.camelredlock.component.internal.exchange.transaction.TransactedScope;
import io.camelredlock.component.internal.exchange.work.HeldLocks;
import io.camelredlock.component.internal.exchange.work.OpenWork;
import io.camelredlock.component.internal.support.camel.OptionalLibraries;
import io.camelredlock.component.internal.support.routes.StepDefinitions;
import org.apache.camel.AsyncCallback;
import org.apache.camel.CamelContext;
import org.apache.camel.ErrorHandlerFactory;
import org.apache.camel.Exchange;
import org.apache.camel.NamedNode;
import org.apache.camel.Processor;
import org.apache.camel.jta.JtaTransactionErrorHandler;
import org.apache.camel.model.ProcessorDefinitionHelper;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.processor.errorhandler.ErrorHandlerSupport;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionDefinition;

/**
 * Wraps a transacted step, and reports its begin and its end to a {@link TransactedScope}. Locks, keys and ticks must
 * wait for the commit, and with a transaction manager that reports nothing, the end of this step is the only sign of
 * it. Thread-safe.
 */
final class TransactedStep extends StepWrapper {

    private static final boolean HAS_SPRING =
            OptionalLibraries.has("org.apache.camel.spring.spi.SpringTransactionPolicy");
    private static final boolean HAS_JTA = OptionalLibraries.has("org.apache.camel.jta.JtaTransactionErrorHandler");

    private final boolean requiresNew;

    private TransactedStep(Processor step, boolean requiresNew) {
        super(step);
        this.requiresNew = requiresNew;
    }

    /**
     * Wraps a transacted step, and returns any other step unchanged. A step whose propagation is unknown counts as
     * having joined an outer transaction, which may repeat work but loses none.
     *
     * @param plain the step as Camel created it
     */
    static Processor of(CamelContext context, NamedNode definition, Processor plain, Processor step) {
        if (HAS_JTA && Jta.wrapEachAttempt(plain)) {
            return step;
        }
        Object policy = StepDefinitions.beanOf(context, definition);
        return StepDefinitions.isTransaction(definition, policy)
                        || (plain instanceof ErrorHandlerSupport handler && handler.supportTransacted())
                ? new TransactedStep(
                        step, HAS_SPRING && Spring.requiresNew(policy) && !overridesPolicy(context, definition))
                : step;
    }

    /**
     * Whether the route has a transactional error handler. Camel then takes the propagation from that, and not from the
     * policy.
     */
    private static boolean overridesPolicy(CamelContext context, NamedNode definition) {
        RouteDefinition route = ProcessorDefinitionHelper.getRoute(definition);
        Object handler = route == null ? null : StepDefinitions.errorHandler(context, route.getErrorHandlerFactory());
        return handler instanceof ErrorHandlerFactory factory && factory.supportTransacted();
    }

    @Override
    public boolean process(Exchange exchange, AsyncCallback callback) {
        TransactedScope scope = TransactedScope.enter(exchange, requiresNew);
        boolean hadCaught = WorkEnd.hasCaught(exchange);
        boolean returned = false;
        try {
            boolean sync = super.process(exchange, done -> {
                if (scope.isSilentRollback()) {
                    OpenWork.in(exchange).forEach(work -> work.afterSilentRollback(exchange));
                }
                scope.leave(WorkEnd.outcomeOf(exchange, hadCaught) != WorkOutcome.DONE);
                callback.done(done);
            });
            returned = true;
            return sync;
        } finally {
            if (!returned) {
                scope.leave(true);
            }
        }
    }

    /**
     * Wraps a step that may be the last one in a transaction, to see the mark of markRollbackOnlyLast before Camel
     * clears it. It also ties the commit to the locks that the exchange has taken before the transaction.
     */
    static final class InnerStep extends StepWrapper {

        InnerStep(Processor step) {
            super(step);
        }

        @Override
        public boolean process(Exchange exchange, AsyncCallback callback) {
            TransactedScope scope = TransactedScope.innermost();
            if (scope != null) {
                HeldLocks.checkAtCommit(exchange);
            }
            return super.process(exchange, done -> {
                if (scope != null) {
                    scope.afterInnerStep(exchange);
                }
                callback.done(done);
            });
        }
    }

    /** The JVM loads this class only if the application has camel-spring. */
    private static final class Spring {

        static boolean requiresNew(@Nullable Object policy) {
            return policy instanceof SpringTransactionPolicy spring
                    && spring.getTemplate() != null
                    && spring.getTemplate().getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW;
        }
    }

    /** The JVM loads this class only if the application has camel-jta. */
    private static final class Jta {

        /**
         * Wraps the steps inside JTA's error handler, and returns false for any other step. That handler redelivers in
         * a new transaction each time, so each attempt needs its own scope.
         */
        static boolean wrapEachAttempt(Processor plain) {
            if (plain instanceof JtaTransactionErrorHandler redelivery) {
                redelivery.changeOutput(new TransactedStep(redelivery.getOutput(), false));
                return true;
            }
            return false;
        }
    }
}
