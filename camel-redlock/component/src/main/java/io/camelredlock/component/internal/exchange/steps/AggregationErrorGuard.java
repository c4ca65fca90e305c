// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.steps;

import io.camelredlock.component.internal.exchange.work.ExchangeWork;
import io.camelredlock.component.internal.support.camel.ExchangeCopyKinds;
import io.camelredlock.component.internal.support.routes.StepDefinitions;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.camel.AggregationStrategy;
import org.apache.camel.AsyncCallback;
import org.apache.camel.CamelContext;
import org.apache.camel.CamelContextAware;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.Processor;
import org.apache.camel.RuntimeCamelException;
import org.apache.camel.processor.Enricher;
import org.apache.camel.processor.MulticastProcessor;
import org.apache.camel.processor.aggregate.UseLatestAggregationStrategy;
import org.apache.camel.processor.aggregate.UseOriginalAggregationStrategy;
import org.apache.camel.support.processor.DelegateAsyncProcessor;
import org.apache.camel.support.service.ServiceHelper;
import org.apache.camel.support.service.ServiceSupport;
import org.jspecify.annotations.Nullable;

/**
 * Turns an {@link Error} of an aggregation strategy into a failure of the exchange, as {@link StepErrorGuard} does for
 * a step. Camel calls the strategy between the steps, where an {@link Error} would leave the exchange unfinished and
 * its locks held. It acts only on exchanges that have met one of our features. Thread-safe if the strategy is.
 */
final class AggregationErrorGuard extends ServiceSupport implements AggregationStrategy {

    private final AggregationStrategy strategy;

    private AggregationErrorGuard(AggregationStrategy strategy) {
        this.strategy = strategy;
    }

    /**
     * Wraps the aggregation strategy of a split, multicast, recipientList or enrich, so that an Error in it cannot
     * leave the exchange unfinished and its locks held.
     *
     * @param plain the step as Camel created it
     * @return the replacement for {@code step}
     */
    static Processor watch(CamelContext context, Processor plain, Processor step) {
        // An enrich takes no strategy from the exchange. The wrapper passes all calls and other exchanges' Errors on.
        if (plain instanceof Enricher enrich && mayThrow(enrich.getAggregationStrategy())) {
            CamelContextAware.trySetCamelContext(enrich.getAggregationStrategy(), context);
            enrich.setAggregationStrategy(new AggregationErrorGuard(enrich.getAggregationStrategy()));
        }
        boolean hasParts = plain instanceof MulticastProcessor
                || StepDefinitions.recipientListIn(plain).isPresent();
        return hasParts ? new PartsStep(step) : step;
    }

    /**
     * Guards the strategy that will aggregate the exchange against Errors, if the exchange is a part of a split. That
     * split may stand in a calling route.
     */
    static void watchPart(Exchange exchange) {
        if (ExchangeCopyKinds.isPart(exchange)) {
            Strategies.giveTo(exchange);
        }
    }

    /**
     * Whether the strategy needs the wrapper. Camel's default cannot throw. That of useOriginal gets none either: Camel
     * recognizes it by its type, so a wrapper would change its result.
     */
    private static boolean mayThrow(@Nullable AggregationStrategy strategy) {
        return strategy != null
                && strategy.getClass() != UseLatestAggregationStrategy.class
                && !(strategy instanceof UseOriginalAggregationStrategy);
    }

    @Override
    public Exchange aggregate(@Nullable Exchange result, @Nullable Exchange part) {
        return failOnError(() -> strategy.aggregate(result, part), result, part);
    }

    @Override
    public Exchange aggregate(@Nullable Exchange result, @Nullable Exchange part, Exchange input) {
        return failOnError(() -> strategy.aggregate(result, part, input), result, part);
    }

    private static Exchange failOnError(
            Supplier<Exchange> aggregation, @Nullable Exchange result, @Nullable Exchange part) {
        try {
            return aggregation.get();
        } catch (Error failure) {
            if (Stream.of(result, part).anyMatch(exchange -> exchange != null && ExchangeWork.failsOnError(exchange))
                    || (part != null && PollerErrorGuard.failStepOf(part, failure))) {
                throw new RuntimeCamelException(failure);
            }
            throw failure;
        }
    }

    @Override
    public void onCompletion(Exchange result) {
        strategy.onCompletion(result);
    }

    @Override
    public void onCompletion(Exchange result, Exchange input) {
        strategy.onCompletion(result, input);
    }

    @Override
    public void timeout(Exchange result, int index, int total, long timeout) {
        strategy.timeout(result, index, total, timeout);
    }

    @Override
    protected void doInit() {
        ServiceHelper.initService(strategy);
    }

    @Override
    protected void doStart() {
        ServiceHelper.startService(strategy);
    }

    @Override
    protected void doStop() {
        ServiceHelper.stopService(strategy);
    }

    @Override
    protected void doShutdown() {
        ServiceHelper.stopAndShutdownService(strategy);
    }

    /**
     * The map in which Camel looks up the aggregation strategy of a step, changed to return guarded strategies. Each
     * part carries such a map, and Camel asks the step itself only if the map has no strategy.
     */
    private static final class Strategies extends ConcurrentHashMap<Object, Object> {

        static void giveTo(Exchange exchange) {
            Object carried = exchange.getProperty(ExchangePropertyKey.AGGREGATION_STRATEGY);
            if (!(carried instanceof Strategies)) {
                Strategies watching = new Strategies();
                watching.putAll(carried instanceof Map<?, ?> ofCamel ? ofCamel : Map.of());
                exchange.setProperty(ExchangePropertyKey.AGGREGATION_STRATEGY, watching);
            }
        }

        /**
         * Serializes a plain map in its place, because the receiver of an exchange may lack this class, or not trust
         * it.
         */
        private Object writeReplace() {
            return new ConcurrentHashMap<>(this);
        }

        @Override
        public @Nullable Object get(Object step) {
            Object carried = super.get(step);
            if (step instanceof MulticastProcessor parts && mayThrow(parts.getAggregationStrategy())) {
                return new AggregationErrorGuard(
                        carried instanceof AggregationStrategy own ? own : parts.getAggregationStrategy());
            }
            return carried;
        }
    }

    /**
     * Guards the aggregation of parts that pass no step of their own, and guards an outer strategy again after Camel
     * has replaced its map of strategies.
     */
    private static final class PartsStep extends DelegateAsyncProcessor {

        PartsStep(Processor step) {
            super(step);
        }

        private static boolean isGuarded(Exchange exchange) {
            return ExchangeWork.failsOnError(exchange) || PollerErrorGuard.isAround(exchange);
        }

        @Override
        public boolean process(Exchange exchange, AsyncCallback callback) {
            boolean isPart = ExchangeCopyKinds.isPart(exchange);
            if (isGuarded(exchange)) {
                Strategies.giveTo(exchange);
            }
            return super.process(exchange, done -> {
                if (isPart && isGuarded(exchange)) {
                    Strategies.giveTo(exchange);
                } else if (exchange.getProperty(ExchangePropertyKey.AGGREGATION_STRATEGY) instanceof Strategies left
                        && left.isEmpty()) {
                    exchange.removeProperty(ExchangePropertyKey.AGGREGATION_STRATEGY);
                }
                callback.done(done);
            });
        }
    }
}
