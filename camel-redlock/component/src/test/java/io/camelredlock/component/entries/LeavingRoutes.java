// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.entries;

import static org.apache.camel.ExchangePattern.InOnly;
import static org.apache.camel.ExchangePattern.InOut;

import io.camelredlock.core.harness.Patience;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangeTimedOutException;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.AggregateDefinition;
import org.apache.camel.model.CircuitBreakerDefinition;
import org.apache.camel.model.MulticastDefinition;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RecipientListDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.SplitDefinition;
import org.apache.camel.util.concurrent.SynchronousExecutorService;

/**
 * Builds the route {@code direct:leave-NAME} of each {@link Leaving}, which brings the work to {@code direct:enter}.
 */
record LeavingRoutes(RouteBuilder r, ProducerTemplate template, ExecutorService threads) {

    private static final String ENTER = "direct:enter";
    private static final String BOTH = ENTER + "," + ENTER;
    private static final String QUEUE = "seda:enter";
    private static final long TIMEOUT = 1_000;
    private static final long NO_TIMEOUT = Patience.PATIENCE.toMillis() * 2;

    void addAll() {
        r.from(QUEUE + "?concurrentConsumers=" + 3 * EntryRefereeIT.AT_ONCE).to(ENTER);
        r.from("seda:relay?concurrentConsumers=4").to(InOnly, QUEUE);
        r.routeTemplate("entrant").from("kamelet:source").to(ENTER);
        for (Leaving way : Leaving.available()) {
            RouteDefinition route = r.from("direct:leave-" + way);
            if (way.name().contains("TEMPLATE")) {
                route.process(exchange -> send(way, exchange));
            } else if (way.name().matches(".*(SPLIT|MULTICAST|RECIPIENTS)")) {
                parts(way.name(), route);
            } else if (way.wait == Leaving.Wait.NEVER) {
                sendAway(way, route);
            } else {
                await(way, route);
            }
        }
    }

    private void parts(String name, RouteDefinition route) {
        boolean isLate = name.contains("LATE");
        boolean isParallel = isLate || name.contains("PARALLEL");
        String shared = String.valueOf(name.contains("SHARED"));
        String timeout = isLate ? String.valueOf(TIMEOUT) : "0";
        if (name.endsWith("SPLIT")) {
            SplitDefinition split = route.split(r.constant("a,b"), ",");
            split.setShareUnitOfWork(shared);
            (isParallel ? split.parallelProcessing().executorService(threads).timeout(timeout) : split).to(ENTER);
        } else if (name.endsWith("MULTICAST")) {
            MulticastDefinition all = route.multicast();
            all.setShareUnitOfWork(shared);
            (isParallel ? all.parallelProcessing().executorService(threads).timeout(timeout) : all).to(ENTER, ENTER);
        } else {
            RecipientListDefinition<?> list = route.recipientList(r.constant(BOTH));
            list.setShareUnitOfWork(shared);
            if (isParallel) {
                list.parallelProcessing().executorService(threads).setTimeout(timeout);
            }
        }
    }

    private void await(Leaving way, RouteDefinition route) {
        switch (way) {
            case DIRECT -> route.to(ENTER);
            case ROUTING_SLIP -> route.routingSlip(r.constant(BOTH));
            case DYNAMIC_ROUTER ->
                route.dynamicRouter().exchange(e -> e.getProperty(Exchange.SLIP_ENDPOINT) == null ? ENTER : null);
            case LOOP_WITH_COPIES -> route.loop(2).copy().to(ENTER);
            case FAILOVER -> route.loadBalance().failover().to(ENTER);
            case TOPIC -> route.loadBalance().topic().to(ENTER, ENTER);
            case DO_CATCH ->
                route.doTry().throwException(failure()).doCatch(Exception.class).to(ENTER);
            case ON_EXCEPTION -> handle(route, ENTER);
            case SHARED_ENRICH -> route.enrich().constant(ENTER).shareUnitOfWork();
            case THREADS -> route.threads().executorService(threads).to(ENTER);
            case ASYNC_DELAY ->
                route.delay(50)
                        .asyncDelayed()
                        .threads()
                        .executorService(threads)
                        .to(ENTER);
            case ENRICH -> route.enrich(ENTER);
            case BREAKER -> route.circuitBreaker().to(ENTER);
            case KAMELET -> route.to("kamelet:entrant");
            case BREAKER_WITH_TIMER -> breaker(route, NO_TIMEOUT).to(ENTER);
            case SEDA_REQUEST -> route.to(InOut, QUEUE + "?timeout=0");
            case SEDA_ALWAYS_WAITS -> route.to(QUEUE + "?timeout=0&waitForTaskToComplete=Always");
            case PART_OF_PART -> route.split(r.constant("a")).multicast().to(ENTER);
            case AGGREGATE_IN_CALLER ->
                aggregate(route)
                        .completionSize(1)
                        .executorService(new SynchronousExecutorService())
                        .to(ENTER);
            case LATE_SEDA_REQUEST -> ignoreTimeout(route.doTry().to(InOut, QUEUE + "?timeout=" + TIMEOUT));
            case LATE_ENRICH -> ignoreTimeout(route.doTry().enrich(QUEUE + "?timeout=" + TIMEOUT));
            case LATE_BREAKER -> breaker(route, TIMEOUT).to(ENTER).onFallback().to("direct:go-on");
            default -> throw new IllegalArgumentException(way + " has no route");
        }
    }

    private void sendAway(Leaving way, RouteDefinition route) {
        switch (way) {
            case SEDA -> route.to(QUEUE);
            case SEDA_TWICE -> route.to(QUEUE).toD(QUEUE);
            case SEDA_TO_SEDA -> route.to("seda:relay");
            case SEDA_FROM_PARTS -> route.split(r.constant("a,b"), ",").to(QUEUE);
            case SEDA_FROM_SHARED_PARTS ->
                route.split(r.constant("a,b"), ",").shareUnitOfWork().to(QUEUE);
            case SEDA_FROM_ON_EXCEPTION -> handle(route, QUEUE);
            case WIRE_TAP -> route.wireTap(ENTER).executorService(threads);
            case AGGREGATE_BY_SIZE ->
                aggregate(route).completionSize(1).executorService(threads).to(ENTER);
            case AGGREGATE_BY_TIME ->
                aggregate(route)
                        .completionTimeout(1)
                        .completionTimeoutCheckerInterval(20)
                        .executorService(threads)
                        .to(ENTER);
            case RESEQUENCE ->
                route.resequence(r.header("name"))
                        .batch()
                        .timeout(20)
                        .threads()
                        .executorService(threads)
                        .to(ENTER);
            case PARALLEL_ON_COMPLETION ->
                route.onCompletion()
                        .modeBeforeConsumer()
                        .parallelProcessing()
                        .executorService(threads)
                        .to(ENTER)
                        .end()
                        .process(exchange -> {});
            default -> throw new IllegalArgumentException(way + " has no route");
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // These holders do not wait.
    private void send(Leaving way, Exchange exchange) throws Exception {
        Object trial = exchange.getMessage().getHeader(Trial.HEADER);
        switch (way) {
            case TEMPLATE_SENDS_EXCHANGE -> template.send(ENTER, exchange);
            case TEMPLATE_SENDS_COPIES ->
                List.of(exchange.copy(), exchange.copy()).forEach(e -> template.send(ENTER, e));
            case TEMPLATE_AWAITS_EXCHANGE -> template.asyncSend(ENTER, exchange).get();
            case TEMPLATE_AWAITS_COPIES -> {
                CompletableFuture<Exchange> first = template.asyncSend(ENTER, exchange.copy());
                CompletableFuture.allOf(first, template.asyncSend(ENTER, exchange.copy()))
                        .get();
            }
            case TEMPLATE_REQUESTS_BODY -> template.requestBodyAndHeader(ENTER, "", Trial.HEADER, trial);
            case TEMPLATE_AWAITS_BODY -> askWithBody(trial).get();
            case TEMPLATE_QUEUES_EXCHANGE -> template.send(QUEUE, exchange);
            case TEMPLATE_FIRES_COPY -> template.asyncSend(ENTER, exchange.copy());
            case TEMPLATE_FIRES_BODY -> askWithBody(trial);
            case LATE_TEMPLATE_COPY -> giveUp(template.asyncSend(ENTER, exchange.copy()));
            case LATE_TEMPLATE_BODY -> giveUp(askWithBody(trial));
            default -> throw new IllegalArgumentException(way + " has no route");
        }
    }

    private CompletableFuture<?> askWithBody(Object trial) {
        return template.asyncRequestBodyAndHeader(ENTER, "", Trial.HEADER, trial);
    }

    private static void giveUp(CompletableFuture<?> reply) throws Exception {
        try {
            reply.get(TIMEOUT, TimeUnit.MILLISECONDS);
        } catch (TimeoutException expected) {
            // The holder goes on.
        }
    }

    private AggregateDefinition aggregate(RouteDefinition route) {
        return route.aggregate(r.header("name"), AggregationStrategies.useLatest());
    }

    private CircuitBreakerDefinition breaker(RouteDefinition route, long timeout) {
        return route.circuitBreaker()
                .resilience4jConfiguration()
                .timeoutEnabled(true)
                .timeoutDuration(Long.toString(timeout))
                .timeoutExecutorService(EntryRefereeIT.THREADS)
                .slidingWindowSize(10_000)
                .minimumNumberOfCalls(10_000)
                .end();
    }

    private static void handle(RouteDefinition route, String uri) {
        route.onException(IllegalStateException.class).continued(true).to(uri).end();
        route.throwException(failure());
    }

    private static void ignoreTimeout(ProcessorDefinition<?> tried) {
        tried.endDoTry().doCatch(ExchangeTimedOutException.class).process(exchange -> {});
    }

    private static Exception failure() {
        return new IllegalStateException("on purpose");
    }
}
