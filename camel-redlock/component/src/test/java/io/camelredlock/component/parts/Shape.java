// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.parts;

import static org.apache.camel.builder.Builder.body;
import static org.apache.camel.builder.Builder.constant;
import static org.apache.camel.builder.Builder.exchangeProperty;

import io.camelredlock.component.fixture.CamelRelease;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.camel.Exchange;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.model.CircuitBreakerDefinition;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.support.builder.ValueBuilder;
import org.jspecify.annotations.Nullable;

/** The ways in which a route works off the parts of an item, which are its lines. */
@SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
enum Shape {
    STEPS((route, kit) -> kit.eachPart(route)),
    SPLIT((route, kit) -> kit.part(route.split(lines()))),
    STREAMING((route, kit) -> kit.part(route.split(lines()).streaming())),
    PARALLEL((route, kit) -> kit.part(route.split(lines()).parallelProcessing())),
    STOP_ON_EXCEPTION((route, kit) -> kit.part(route.split(lines()).streaming().stopOnException())),
    SHARED_UNIT((route, kit) -> kit.part(route.split(lines()).shareUnitOfWork())),
    OWN_STRATEGY((route, kit) -> kit.part(route.split(lines(), Shape::keepFirst))),
    GROUPED_BODIES((route, kit) -> kit.part(route.split(lines(), AggregationStrategies.groupedBody()))),
    USE_ORIGINAL((route, kit) -> kit.part(route.split(lines(), AggregationStrategies.useOriginal()))),
    NESTED((route, kit) -> kit.part(route.split(body().tokenize("\n", 2, false)).split(lines(), Shape::keepFirst))),
    SPLIT_CALLS((route, kit) -> route.split(lines()).to(kit.called(kit::part))),
    CALLED_SPLIT((route, kit) -> route.to(kit.called(called -> kit.part(called.split(lines(), Shape::keepFirst))))),
    CALLED_AFTER_CATCH((route, kit) -> {
        route.doTry()
                .throwException(new Referee.BadInput())
                .doCatch(Referee.BadInput.class)
                .log("No harm");
        route.to(kit.called(called -> kit.part(called.split(lines(), Shape::keepFirst))));
    }),
    SPLIT_THEN_STEP((route, kit) -> {
        kit.part(route.split(lines()));
        route.log("Imported");
    }),
    IN_CHOICE((route, kit) -> kit.part(route.choice().when(constant(true)).split(lines(), Shape::keepFirst))),
    TRANSACTED((route, kit) -> kit.inTransaction(route, block -> kit.part(block.split(lines(), Shape::keepFirst)))),
    MULTICAST((route, kit) -> route.multicast().to(kit.beans())),
    MULTICAST_STRATEGY((route, kit) -> route.multicast(Shape::keepFirst).to(kit.beans())),
    RECIPIENT_ROUTES((route, kit) -> route.recipientList(constant(String.join(",", kit.routes())))),
    RECIPIENT_BEANS((route, kit) -> route.recipientList(constant(String.join(",", kit.beans())))),
    RECIPIENT_STRATEGY((route, kit) ->
            route.recipientList(constant(String.join(",", kit.beans()))).aggregationStrategy(Shape::keepFirst)),
    SLIP_OF_ROUTES((route, kit) -> route.routingSlip(constant(String.join(",", kit.routes())))),
    SLIP_OF_BEANS((route, kit) -> route.routingSlip(constant(String.join(",", kit.beans())))),
    ROUTER((route, kit) -> {
        List<String> beans = List.of(kit.beans());
        route.setProperty("ahead", () -> new ArrayDeque<>(beans))
                .dynamicRouter()
                .exchange(exchange -> exchange.getProperty("ahead", Queue.class).poll());
    }),
    LOOP((route, kit) -> kit.part(route.loop(Referee.PARTS).setBody(exchangeProperty(Exchange.LOOP_INDEX)))),
    ENRICH((route, kit) -> List.of(kit.routes()).forEach(called -> route.enrich(called, Shape::keepFirst))),
    THREADS((route, kit) -> kit.part(route.threads(2).split(lines()))),
    CATCH_ALL((route, kit) -> kit.partInTry(route.split(lines()).doTry(), Exception.class)),
    CATCH_OWN((route, kit) -> kit.partInTry(route.split(lines()).doTry(), Referee.BadInput.class)),
    BREAKER((route, kit) -> {
        CircuitBreakerDefinition breaker = route.circuitBreaker();
        kit.eachPart(breaker);
        kit.setAside(breaker.onFallback());
    }),
    BREAKER_IN_SPLIT((route, kit) -> {
        CircuitBreakerDefinition breaker = route.split(lines()).circuitBreaker();
        kit.part(breaker);
        kit.setAside(breaker.onFallback());
    }),
    FAILOVER((route, kit) ->
            route.split(lines()).loadBalance().failover().to(kit.called(kit::part), kit.called(kit::part)));

    final BiConsumer<ProcessorDefinition<?>, CellRoute> steps;

    Shape(BiConsumer<ProcessorDefinition<?>, CellRoute> steps) {
        this.steps = steps;
    }

    boolean survivesHandledPart() {
        return !Set.of(STEPS, STOP_ON_EXCEPTION, SLIP_OF_ROUTES, SLIP_OF_BEANS, ROUTER, LOOP, ENRICH, BREAKER)
                .contains(this);
    }

    /**
     * We cannot see the sends of the first four. Camel fails a breaker that it has stopped, and the last has a step
     * left. Camel 4.24 may also have rejected parts that a strategy has dropped.
     */
    boolean failsIfItEndsLate() {
        return Set.of(
                                RECIPIENT_STRATEGY,
                                SLIP_OF_ROUTES,
                                SLIP_OF_BEANS,
                                ROUTER,
                                BREAKER,
                                BREAKER_IN_SPLIT,
                                SPLIT_THEN_STEP)
                        .contains(this)
                || (CamelRelease.isAtLeast("4.24") && splitsWithStrategy());
    }

    private boolean splitsWithStrategy() {
        return Set.of(
                        OWN_STRATEGY,
                        GROUPED_BODIES,
                        USE_ORIGINAL,
                        NESTED,
                        CALLED_SPLIT,
                        CALLED_AFTER_CATCH,
                        IN_CHOICE,
                        TRANSACTED,
                        MULTICAST_STRATEGY)
                .contains(this);
    }

    /** Whether it calls the beans without a step of their own. */
    boolean sendsUnseen() {
        return Set.of(RECIPIENT_BEANS, RECIPIENT_STRATEGY, SLIP_OF_BEANS, ROUTER)
                .contains(this);
    }

    private static ValueBuilder lines() {
        return body().tokenize("\n");
    }

    /** Drops the failures of all later parts, as most strategies that collect results do. */
    private static Exchange keepFirst(@Nullable Exchange kept, Exchange part) {
        return kept == null ? part : kept;
    }
}
