// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.core.RedlockException;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.CircuitBreakerDefinition;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.TryDefinition;

/** The route of one cell on one member. */
final class CellRoute extends RouteBuilder {

    private final Cell cell;
    private final String name;
    private final String uri;
    private final Referee referee;

    CellRoute(Cell cell, String uri, Referee referee) {
        this.cell = cell;
        this.name = cell.name();
        this.uri = uri;
        this.referee = referee;
    }

    @Override
    public void configure() {
        addHandlers();
        RouteDefinition route = from(consumer()).routeId(name);
        if (cell.feature() == Cell.Feature.LEADERSHIP_POLICY) {
            route.routePolicy(new RedlockLeadershipPolicy());
        }
        switch (cell.inlet()) {
            case CATCH, CATCH_BUT_OURS -> addCatch(route.doTry());
            case FALLBACK -> {
                CircuitBreakerDefinition breaker = route.circuitBreaker();
                addWork(breaker);
                breaker.onFallback().process(referee::setAside);
            }
            case STRATEGY -> addWork(route.split(constant("part"), AggregationStrategies.useOriginal(false)));
            default -> addWork(route);
        }
    }

    private void addCatch(TryDefinition block) {
        addWork(block);
        if (cell.inlet() == Inlet.CATCH_BUT_OURS) {
            block.doCatch(RedlockException.class, LeadershipLostException.class).rollback();
        }
        block.doCatch(Exception.class).process(referee::setAside);
    }

    private String consumer() {
        if (locksFiles()) {
            bindToRegistry(name, new RedlockIdempotentRepository(name));
            return uri + "&readLock=idempotent&idempotentRepository=#" + name;
        }
        return cell.isLed() ? "master:" + name + ":" + uri : uri;
    }

    private boolean locksFiles() {
        return cell.feature() == Cell.Feature.REPOSITORY && cell.inlet().kind.equals("file");
    }

    private void addHandlers() {
        switch (cell.inlet()) {
            case HANDLED -> onException(Exception.class).handled(true).process(referee::setAside);
            case SEDA_WAY_ROUND ->
                onException(RedlockException.class)
                        .handled(true)
                        .process(failed -> Sources.enqueue(getContext(), name, Sources.itemOf(failed)));
            case DEAD_LETTERS, DEAD_LETTERS_BUT_OURS -> {
                errorHandler(deadLetterChannel("direct:dead-" + name));
                if (cell.inlet() == Inlet.DEAD_LETTERS_BUT_OURS) {
                    onException(RedlockException.class, LeadershipLostException.class)
                            .handled(false)
                            .log("It comes again");
                }
                from("direct:dead-" + name).process(referee::setAside);
            }
            default -> {}
        }
    }

    private void addWork(ProcessorDefinition<?> route) {
        route.process(exchange -> {
            referee.follow(exchange);
            exchange.getMessage().setHeader("item", Sources.itemOf(exchange));
            exchange.getMessage().setHeader("order", Sources.itemOf(exchange) % 2);
        });
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource(name + "-${header.order}");
        ProcessorDefinition<?> guarded = switch (cell.feature()) {
            case LOCK -> route.toD("redlock:" + name + "-${header.order}");
            case LOCK_POLICY -> route.policy(policy);
            case PERMITS -> route.to("redlock:" + name + "?permits=2");
            case REPOSITORY ->
                locksFiles() ? route : route.idempotentConsumer(header("item"), new RedlockIdempotentRepository(name));
            default -> route;
        };
        guarded.process(referee::firstStep).process(referee::lastStep);
    }
}
