// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.steps;

import static io.camelredlock.component.fixture.CamelRelease.HANDLES_ERRORS;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.camel.AggregationStrategy;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.apache.camel.NamedNode;
import org.apache.camel.Processor;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.Route;
import org.apache.camel.StatefulService;
import org.apache.camel.builder.Builder;
import org.apache.camel.builder.DeadLetterChannelBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.spi.Policy;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.apache.camel.support.AsyncProcessorHelper;
import org.apache.camel.support.processor.DelegateAsyncProcessor;
import org.apache.camel.util.ObjectHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.task.support.ExecutorServiceAdapter;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** An Error in a step fails one exchange of a clustered route, and ends neither the route nor the life of its input. */
@Tag("camel-contract")
final class ErrorInClusteredRouteIT extends TwoMembers {

    private static final AggregationStrategy FORGIVING = (result, part) -> {
        part.setException(null);
        return result == null ? part : result;
    };

    /** Since Camel 4.24, no Error of a processor unwinds to a policy or an interceptor, so the file comes again. */
    private static final String CAUGHT = HANDLES_ERRORS ? "worked " : "caught ";

    /** Since Camel 4.24, no dead letter channel takes a VirtualMachineError, so the file comes again. */
    private static final String DEAD_LETTER = HANDLES_ERRORS ? "worked " : "handled ";

    private final Set<String> failed = ConcurrentHashMap.newKeySet();
    private final Map<String, Consumer<RouteDefinition>> shapes = new TreeMap<>();
    private final Processor handler = exchange -> journal.write("handled " + exchange.getFromRouteId());

    @TempDir
    Path folder;

    /** Throws an Error the first time for each route. */
    private void work(Exchange exchange) {
        if (failed.add(exchange.getFromRouteId())) {
            throw new StackOverflowError("too deep");
        }
        journal.write("worked " + exchange.getFromRouteId());
    }

    @ParameterizedTest
    @ValueSource(strings = {"master:orders:timer:t?period=20&delay=0", "timer:t?delay=-1&repeatCount=3"})
    void aTimerGoesOnAndItsThreadReportsTheError(String uri) throws Exception {
        // ConsumerWatchIT has the other case on Camel 4.24, which stops that timer.
        assumeTrue(uri.startsWith("master:") || !HANDLES_ERRORS);
        Thread.UncaughtExceptionHandler uncaught = (thread, error) -> {
            journal.write("uncaught " + error.getMessage());
            throw new IllegalStateException("the handler fails too");
        };
        a.route(TestRoutes.of(r -> {
                    RouteDefinition route = r.from(uri).routeId("timer");
                    if (!uri.startsWith("master:")) {
                        route.routePolicy(ClusteredRoutePolicy.forNamespace("orders"));
                    }
                    route.process(exchange -> Thread.currentThread().setUncaughtExceptionHandler(uncaught))
                            .to("direct:work")
                            .process(journal.step("next step"));
                    r.from("direct:work").process(this::work);
                }))
                .start();

        await().until(() -> journal.count("worked timer") >= 2);
        assertThat(journal.entries().stream().skip(HANDLES_ERRORS ? 0 : 1))
                .startsWith("worked timer", "next step", "worked timer");
        assertThat(journal.has("uncaught too deep")).isEqualTo(!HANDLES_ERRORS);

        b.route(ticking("b")).start();
        a.peek("orders").setDisabled(true);
        await().until(() -> journal.has("b"));
    }

    @Test
    void noErrorHandlerDiscardsTheFile() throws Exception {
        shapes.put("deadLetter", route -> route.process(this::work));
        shapes.put(
                "handled",
                route -> route.onException(Throwable.class)
                        .handled(true)
                        .process(handler)
                        .end()
                        .process(this::work));
        shapes.put(
                "continued",
                route ->
                        route.onException(Exception.class).continued(true).end().to("direct:work"));
        shapes.put("bare", route -> route.to("direct:bare"));
        shapes.put(
                "doCatch",
                route -> route.doTry()
                        .process(this::work)
                        .doCatch(Throwable.class)
                        .process(handler));
        shapes.put(
                "inCatch",
                route -> route.doTry()
                        .throwException(new IllegalStateException())
                        .doCatch(Exception.class)
                        .process(this::work));
        shapes.put(
                "inDeadLetter",
                route -> route.errorHandler(new DeadLetterChannelBuilder("direct:bare"))
                        .throwException(new IllegalStateException()));
        shapes.put(
                "fallback",
                route -> route.circuitBreaker().process(this::work).onFallback().process(handler));
        shapes.put("failover", route -> route.loadBalance().failover().to("direct:bare", "direct:handler"));

        importOneFileEach();

        assertThat(journal.entries())
                .containsExactlyInAnyOrderElementsOf(workedUnlessTakenBy("doCatch", "fallback", "handled"));
    }

    @Test
    void aFailoverWithoutALimitGivesUp() throws Exception {
        shapes.put(
                "endless",
                route ->
                        route.threads(1).loadBalance().failover(-1, false, true).to("direct:bare", "direct:work"));

        importOneFileEach();

        assertThat(journal.entries()).containsExactly("worked endless");
    }

    @Test
    void camelStillRunsTheOtherPartsInABreakerThatFallsBack() throws Exception {
        a.route(TestRoutes.of(r -> r.from("direct:parts")
                .split(r.constant("bad,good"))
                .process(exchange -> {
                    if ("bad".equals(exchange.getMessage().getBody())) {
                        throw new AssertionError("not fatal");
                    }
                    journal.write("good part");
                })));
        shapes.put(
                "breaker",
                route -> route.circuitBreaker().to("direct:parts").onFallback().process(handler));

        importOneFileEach();

        await().untilAsserted(
                        () -> assertThat(journal.entries()).containsExactlyInAnyOrder("good part", "handled breaker"));
    }

    @Test
    void theFileSurvivesAnErrorInACopyAStrategyOrATransaction() throws Exception {
        AggregationStrategy working = (result, part) -> {
            work(part);
            return part;
        };
        shapes.put(
                "split", route -> route.split(Builder.constant("1"), FORGIVING).process(this::work));
        shapes.put("parallel", route -> route.multicast(FORGIVING, true).to("direct:work", "log:other"));
        shapes.put(
                "recipients",
                route -> route.recipientList(Builder.constant("direct:work")).aggregationStrategy(FORGIVING));
        shapes.put("transacted", route -> route.transacted().process(this::work));
        shapes.put("afterCommit", route -> route.to("direct:commit").process(this::work));
        shapes.put("cleared", route -> route.removeProperties("*").threads(1).process(this::work));
        // Camel 4.24 gives the Error to a strategy that asks for failures, and this one would drop it.
        shapes.put("enrich", route -> route.enrich("direct:work", FORGIVING, !HANDLES_ERRORS));
        shapes.put(
                "splitStrategy",
                route -> route.split(Builder.constant("1"), working).log("part"));
        shapes.put(
                "listStrategy",
                route -> route.recipientList(Builder.constant("log:part")).aggregationStrategy(working));
        shapes.put("enrichStrategy", route -> route.enrich("log:part", working));

        importOneFileEach();

        assertThat(journal.entries()).containsExactlyInAnyOrderElementsOf(forEachShape("worked "));
    }

    @Test
    void laterPartsWaitForTheRepeatAndATapFailsAlone() throws Exception {
        shapes.put("split", route -> route.split(Builder.constant("1,2,3")).process(this::work));
        shapes.put("tap", route -> route.wireTap("direct:work").process(journal.step("tapped")));

        importOneFileEach();

        assertThat(journal.entries())
                .containsExactlyInAnyOrder("worked split", "worked split", "worked split", "tapped");
    }

    @Test
    void handlersStillSeeTheErrorsThatCamelOrALockShowsThem() throws Exception {
        Runnable failing = () -> {
            throw new AssertionError("not fatal");
        };
        shapes.put(
                "policy",
                route -> route.routePolicy(new RedlockLeadershipPolicy()).process(this::work));
        shapes.put(
                "lock",
                route -> route.filter(exchange -> true).to("redlock:order").process(this::work));
        shapes.put(
                "transacted",
                route -> route.onException(Throwable.class)
                        .handled(true)
                        .process(handler)
                        .end()
                        .transacted()
                        .process(this::work));
        shapes.put("bean", route -> route.bean(new Thread(failing), "run"));
        shapes.put(
                "fallback",
                route -> route.circuitBreaker()
                        .process(exchange -> failing.run())
                        .onFallback()
                        .process(handler));

        importOneFileEach();

        assertThat(journal.entries())
                .contains("handled bean", "handled fallback", "handled transacted")
                .contains(DEAD_LETTER + "lock", DEAD_LETTER + "policy");
    }

    @Test
    void aPolicyOfTheApplicationStillCatchesTheError() throws Exception {
        Policy catching = policy(this::catching);
        shapes.put("oneStep", route -> route.policy(catching).process(this::work));
        shapes.put("steps", route -> route.policy(catching).log("before").process(this::work));
        shapes.put(
                "otherThread",
                route -> route.policy(policy(steps -> onOtherThread(catching(steps))))
                        .process(this::work));
        shapes.put("called", route -> route.policy(catching).to("direct:work"));
        shapes.put(
                "split",
                route -> route.policy(catching).split(Builder.constant("1")).process(this::work));
        shapes.put(
                "doTry",
                route -> route.policy(catching)
                        .doTry()
                        .process(this::work)
                        .doCatch(Exception.class)
                        .process(handler));
        shapes.put(
                "nested",
                route -> route.policy(catching).policy(policy(this::blocking)).process(this::work));

        importOneFileEach();

        assertThat(journal.entries()).containsExactlyInAnyOrderElementsOf(forEachShape(CAUGHT));
    }

    @Test
    void camelStillRunsTheRestOfABlockWhosePolicyHasCaughtTheError() throws Exception {
        Policy catching = policy(this::catching);
        shapes.put(
                "split",
                route -> route.policy(catching).split(Builder.constant("1,2")).process(this::work));
        shapes.put(
                "doTry",
                route -> route.policy(catching)
                        .doTry()
                        .process(this::work)
                        .doFinally()
                        .process(handler));

        importOneFileEach();

        List<String> expected = HANDLES_ERRORS
                ? List.of("worked split", "worked split", "handled doTry", "worked doTry", "handled doTry")
                : List.of("caught split", "worked split", "caught doTry", "handled doTry");
        await().untilAsserted(() -> assertThat(journal.entries()).containsExactlyInAnyOrderElementsOf(expected));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anInterceptorOfTheApplicationStillCatchesTheError(boolean passesCallback) throws Exception {
        interceptWith(step -> new DelegateAsyncProcessor(catching(
                passesCallback
                        ? exchange -> AsyncProcessorHelper.process(new DelegateAsyncProcessor(step), exchange)
                        : step)));
        shapes.put("step", route -> route.process(this::work));
        shapes.put("called", route -> route.to("direct:work"));

        importOneFileEach();

        assertThat(journal.entries()).containsExactlyInAnyOrderElementsOf(forEachShape(CAUGHT));
    }

    @Test
    void theRouteGoesOnAfterAPolicyHasCaughtAnErrorOfADoCatch() throws Exception {
        shapes.put("inCatch", route -> {
            route.policy(policy(this::catching))
                    .step()
                    .doTry()
                    .throwException(new IllegalStateException())
                    .doCatch(Exception.class)
                    .process(this::work);
            route.process(journal.step("next step"));
        });

        importOneFileEach();

        assertThat(journal.entries()).containsExactly(CAUGHT + "inCatch", "next step");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFileSurvivesPoliciesAndInterceptorsThatCatchNothing(boolean interceptorBlocks) throws Exception {
        interceptWith(step -> interceptorBlocks ? new DelegateAsyncProcessor(blocking(step)) : withCallback(step));
        shapes.put("none", route -> route.to("direct:work"));
        shapes.put(
                "later",
                route -> route.to("direct:commit")
                        .step()
                        .doTry()
                        .process(this::work)
                        .doCatch(Throwable.class)
                        .process(handler));
        shapes.put("blocking", route -> route.policy(policy(this::blocking)).to("direct:work"));
        shapes.put(
                "asynchronous",
                route -> route.policy(policy(this::withCallback)).to("direct:work"));
        shapes.put(
                "otherThread",
                route -> route.policy(policy(this::blocking)).threads(1).process(this::work));

        importOneFileEach();

        assertThat(journal.entries()).containsExactlyInAnyOrderElementsOf(workedUnlessTakenBy("later"));
    }

    @Test
    void aProcessorStillCatchesTheErrorOfARouteThatItCalls() throws Exception {
        shapes.put("same", route -> route.process(catching(exchange -> send("direct:work", exchange))));
        Processor sendsCopy = catching(exchange -> send("direct:work", exchange.copy()));
        shapes.put("copy", route -> route.process(sendsCopy));
        shapes.put("otherThread", route -> route.process(onOtherThread(sendsCopy)));
        shapes.put("transacted", route -> route.transacted().process(sendsCopy));

        importOneFileEach();

        assertThat(journal.entries()).containsExactlyInAnyOrderElementsOf(forEachShape("caught "));
    }

    @Test
    void handlersStillSeeTheErrorOfARouteThatABeanCalls() throws Exception {
        a.context.getRegistry().bind("caller", new Caller());
        shapes.put("bean", route -> route.bean("caller"));
        shapes.put("endpoint", route -> route.to("bean:caller"));
        shapes.put("dynamic", route -> route.toD("bean:caller"));
        shapes.put("class", route -> route.to("class:" + Caller.class.getName()));
        shapes.put("predicate", route -> route.filter().method("caller").log("accepted"));
        shapes.put("recipient", route -> route.recipientList(Builder.constant("bean:caller")));
        shapes.put("expression", route -> route.setBody().method("caller"));

        importOneFileEach();

        assertThat(journal.entries()).containsExactlyInAnyOrderElementsOf(forEachShape(DEAD_LETTER));
    }

    @ParameterizedTest
    @ValueSource(strings = {"direct:steps", "direct:parts", "direct:afterCommit"})
    void theFileSurvivesAProcessorThatCallsARouteAndCatchesNothing(String uri) throws Exception {
        a.route(TestRoutes.of(r -> {
            r.from("direct:steps").to("direct:work").process(journal.step("next step"));
            r.from("direct:parts").split(r.constant("1"), FORGIVING).to("direct:steps");
            r.from("direct:afterCommit").to("direct:commit").to("direct:steps");
        }));
        shapes.put("same", route -> route.process(exchange -> send(uri, exchange)));
        shapes.put("copy", route -> route.process(exchange -> send(uri, exchange.copy())));

        importOneFileEach();

        assertThat(journal.entries()).containsExactlyInAnyOrder("worked same", "next step", "worked copy", "next step");
    }

    @Test
    void laterPartsAndStepsWaitForTheRepeatIfTheApplicationCatchesNothing() throws Exception {
        a.route(TestRoutes.of(
                r -> r.from("direct:parts").split(r.constant("1,2"), FORGIVING).process(this::work)));
        shapes.put(
                "code",
                route -> route.process(exchange -> send("direct:parts", exchange))
                        .process(handler));
        shapes.put(
                "policy",
                route -> route.policy(policy(this::blocking)).to("direct:parts").process(handler));

        importOneFileEach();

        assertThat(journal.entries())
                .containsExactlyInAnyOrder(
                        "worked code",
                        "worked code",
                        "handled code",
                        "worked policy",
                        "worked policy",
                        "handled policy");
    }

    @Test
    void aTapOrAGroupOnAnotherThreadFailsAloneEvenBeforeItsStepHasEnded() throws Exception {
        ExecutorService finishingFirst =
                new ExecutorServiceAdapter(task -> CompletableFuture.runAsync(task, same -> new Thread(same).start())
                        .join());
        a.route(TestRoutes.of(r -> {
            r.from("direct:tap").wireTap("direct:work").executorService(finishingFirst);
            r.from("direct:group")
                    .aggregate(r.simple("${file:name}"), FORGIVING)
                    .completionSize(1)
                    .executorService(finishingFirst)
                    .process(this::work);
        }));
        shapes.put("group", route -> route.to("direct:group"));
        shapes.put("groupFromCode", route -> route.process(exchange -> send("direct:group", exchange)));
        shapes.put("tapFromCode", route -> route.process(exchange -> send("direct:tap", exchange)));

        importOneFileEach();

        assertThat(failed).isEqualTo(shapes.keySet());
        assertThat(journal.entries()).isEmpty();
    }

    @Test
    void aRouteThatStoresItsPropertiesFindsOnlyItsOwn() throws Exception {
        CompletableFuture<Map<String, Object>> stored = new CompletableFuture<>();
        a.route(TestRoutes.of(r -> r.from("master:orders:timer:t?delay=0&repeatCount=1")
                        .setProperty("order", r.constant(7))
                        .process(exchange -> stored.complete(Map.copyOf(exchange.getProperties())))))
                .start();

        assertThat(stored).succeedsWithin(PATIENCE).isEqualTo(Map.of("order", 7));
    }

    @Test
    void aRouteOutsideTheClusterIsLeftToCamel() throws Exception {
        AtomicReference<Thread> timer = new AtomicReference<>();
        a.context.getShutdownStrategy().setTimeout(1); // Camel never ends the exchange
        a.route(TestRoutes.of(r -> r.from("timer:t?period=20&delay=0")
                        // Awaitility would fail the tests that run beside this one.
                        .process(exchange -> Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {}))
                        .process(exchange -> timer.set(Thread.currentThread()))
                        .process(this::work)))
                .start();

        StatefulService consumer =
                (StatefulService) a.context.getRoutes().getFirst().getConsumer();
        await().until(() -> timer.get() != null
                && (HANDLES_ERRORS ? !consumer.isRunAllowed() : !timer.get().isAlive()));
    }

    /** A bean that calls a route. */
    public static final class Caller {

        public void call(Exchange exchange) throws IOException {
            send("direct:work", exchange.copy());
        }
    }

    private static void send(String uri, Exchange exchange) throws IOException {
        try (ProducerTemplate template = exchange.getContext().createProducerTemplate()) {
            Exception failure = template.send(uri, exchange).getException();
            Error error = ObjectHelper.getException(StackOverflowError.class, failure);
            if (HANDLES_ERRORS && error != null) {
                exchange.setException(null);
                throw error; // as earlier releases do by themselves
            }
        }
    }

    private Processor catching(Processor steps) {
        return exchange -> {
            try {
                steps.process(exchange);
            } catch (StackOverflowError expected) {
                journal.write("caught " + exchange.getFromRouteId());
            }
        };
    }

    private Processor blocking(Processor steps) {
        return exchange -> {
            exchange.setVariable("wrapped", true);
            steps.process(exchange);
        };
    }

    private Processor withCallback(Processor steps) {
        return new DelegateAsyncProcessor(steps) {
            @Override
            public boolean process(Exchange exchange, AsyncCallback callback) {
                return processor.process(exchange, callback);
            }
        };
    }

    private static Processor onOtherThread(Processor steps) {
        return exchange -> {
            FutureTask<Exchange> task = new FutureTask<>(() -> {
                steps.process(exchange);
                // After an Error, Camel leaves the end of the called route to the next work of this thread.
                send("log:next", exchange.copy());
                return exchange;
            });
            new Thread(task).start();
            task.get();
        };
    }

    private static Policy policy(UnaryOperator<Processor> wrapper) {
        return new Policy() {
            @Override
            public void beforeWrap(Route route, NamedNode definition) {}

            @Override
            public Processor wrap(Route route, Processor steps) {
                return wrapper.apply(steps);
            }
        };
    }

    private void interceptWith(UnaryOperator<Processor> wrapper) {
        a.context.getCamelContextExtension().addInterceptStrategy((context, node, step, next) -> wrapper.apply(step));
    }

    private List<String> forEachShape(String prefix) {
        return shapes.keySet().stream().map(prefix::concat).toList();
    }

    /** Each file comes again, but for the shapes whose handler asks for every Throwable, which Camel 4.24 obeys. */
    private List<String> workedUnlessTakenBy(String... asking) {
        return shapes.keySet().stream()
                .map(name -> (HANDLES_ERRORS && List.of(asking).contains(name) ? "handled " : "worked ") + name)
                .toList();
    }

    /** Runs each shape under a dead letter channel, until its consumer has deleted its file. */
    private void importOneFileEach() throws Exception {
        for (String name : shapes.keySet()) {
            Files.writeString(folder.resolve(name), "input");
        }
        a.context
                .getRegistry()
                .bind(
                        "required",
                        new SpringTransactionPolicy(
                                new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"))));
        a.route(TestRoutes.of(r -> {
                    r.errorHandler(r.deadLetterChannel("direct:handler"));
                    r.from("direct:commit").transacted().log("written");
                    r.from("direct:handler").process(handler);
                    r.from("direct:work").process(this::work);
                    r.from("direct:bare").errorHandler(r.noErrorHandler()).process(this::work);
                    shapes.forEach((name, shape) -> shape.accept(r.from("master:orders:file:" + folder
                                    + "?delete=true&initialDelay=0&delay=50&bridgeErrorHandler=true&fileName=" + name)
                            .routeId(name)));
                }))
                .start();
        await().untilAsserted(() -> {
            assertThat(folder).isEmptyDirectory();
            assertThat(a.context.getInflightRepository().size()).isZero();
        });
    }
}
