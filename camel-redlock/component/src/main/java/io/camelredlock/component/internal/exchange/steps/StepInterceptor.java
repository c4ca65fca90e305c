// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.steps;

import io.camelredlock.component.internal.exchange.outage.FormerLeaderGate;
import io.camelredlock.component.internal.exchange.outage.RecipientWatch;
import io.camelredlock.component.internal.exchange.outage.SourceRoutes;
import io.camelredlock.component.internal.exchange.work.ExchangeWork;
import io.camelredlock.component.internal.exchange.work.SeenHolds;
import io.camelredlock.component.internal.support.camel.CamelVersionCheck;
import io.camelredlock.component.internal.support.routes.StepDefinitions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.AsyncCallback;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.NamedNode;
import org.apache.camel.Ordered;
import org.apache.camel.Processor;
import org.apache.camel.model.TransactedDefinition;
import org.apache.camel.processor.PollEnricher;
import org.apache.camel.processor.RollbackProcessor;
import org.apache.camel.processor.idempotent.IdempotentConsumer;
import org.apache.camel.spi.InterceptStrategy;
import org.apache.camel.support.processor.DelegateAsyncProcessor;
import org.jspecify.annotations.Nullable;

/**
 * Wraps each step in a {@link GuardedStep}, so that a lost lock or an ended term can stop an exchange between any two
 * steps of the application. A few of Camel's patterns also get a wrapper of their own. Thread-safe.
 *
 * <p>A context has two instances. One wraps the step inside all other interceptors, because they may change the thread
 * or swallow an Error of the step. The other wraps those interceptors, because their own code may fail under a lock
 * too. It adds nothing if there are none.
 */
public final class StepInterceptor implements InterceptStrategy, Ordered {

    private final int order;
    private final AtomicBoolean warned;

    private StepInterceptor(int order, AtomicBoolean warned) {
        this.order = order;
        this.warned = warned;
    }

    /**
     * Guards the routes that are created from now on. The component and the service call this too, because a shaded
     * jar may have lost our plugins.
     */
    public static void addTo(CamelContext context) {
        CamelVersionCheck.refuseOld(context); // the oldest releases load no plugins, so they first meet us here
        SourceRoutes.of(context);
        ClusteredPollers.of(context);
        FormerLeaderGate.addTo(context);
        boolean present = context.getCamelContextExtension().getInterceptStrategies().stream()
                .anyMatch(StepInterceptor.class::isInstance);
        if (!present) {
            AtomicBoolean warned = new AtomicBoolean();
            context.getCamelContextExtension().addInterceptStrategy(new StepInterceptor(LOWEST, warned));
            context.getCamelContextExtension().addInterceptStrategy(new StepInterceptor(HIGHEST, warned));
        }
    }

    @Override
    public int getOrder() {
        return order;
    }

    public boolean hasWarned() {
        return warned.get();
    }

    @Override
    public Processor wrapProcessorInInterceptors(
            CamelContext context, NamedNode definition, @Nullable Processor given, @Nullable Processor nextTarget) {
        // A choice in precondition mode may have no step at all. Camel skips that only if nobody wraps it.
        Processor target = given != null ? given : _ -> {};
        Processor plain = nextTarget != null ? nextTarget : target;
        List<String> path = new ArrayList<>();
        for (NamedNode node = definition; node != null; node = node.getParent()) {
            path.add(node.getShortName());
        }
        if (order == HIGHEST) {
            return target instanceof StepWrapper
                    ? target
                    : new GuardedStep(context, definition, path, plain, target, warned);
        }
        Processor step = path.getFirst().equals("circuitBreaker") && !path.contains("onException")
                ? new CircuitBreakerSteps(target)
                : SharedUnitOfWorkStep.of(context, plain, target);
        step = plain instanceof PollEnricher ? new PollStep(step, SourceRoutes.of(context)) : step;
        StepDefinitions.recipientListIn(plain).ifPresent(list -> RecipientWatch.addTo(list, context));
        step = AggregationErrorGuard.watch(context, plain, step);
        step = new GuardedStep(context, definition, path, plain, step, warned);
        // The remaining wrappers must see the failure that the guard makes of an Error or a lost lock.
        step = TransactedStep.of(context, definition, plain, step);
        if (plain instanceof IdempotentConsumer consumer) {
            step = new IdempotentConsumerStep(step, consumer);
        }
        boolean mayMarkRollback =
                plain instanceof RollbackProcessor || definition.getParent() instanceof TransactedDefinition;
        return mayMarkRollback ? new TransactedStep.InnerStep(step) : step;
    }

    /**
     * Cleans up after a circuitBreaker. Camel copies the ended locks of the inner exchange back, and leaves the failure
     * endpoint set after a fallback. Both would mislead later steps. Thread-safe.
     *
     * <p>No Camel release up to 4.22 makes this unnecessary.
     */
    private static final class CircuitBreakerSteps extends DelegateAsyncProcessor {

        CircuitBreakerSteps(Processor steps) {
            super(steps);
        }

        @Override
        public boolean process(Exchange exchange, AsyncCallback callback) {
            Object handled = exchange.getProperty(ExchangePropertyKey.FAILURE_ENDPOINT);
            return super.process(exchange, done -> {
                if (exchange.getException() == null && ExchangeWork.failsOnError(exchange)) {
                    exchange.setProperty(ExchangePropertyKey.FAILURE_ENDPOINT, handled);
                }
                SeenHolds.forgetEnded(exchange);
                callback.done(done);
            });
        }
    }
}
