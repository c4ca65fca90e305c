// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.parts;

import static org.apache.camel.builder.Builder.constant;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.camel.Processor;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.DeadLetterChannelBuilder;
import org.apache.camel.model.CircuitBreakerDefinition;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.TryDefinition;
import org.apache.camel.support.PluginHelper;
import org.apache.camel.support.ResourceHelper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A lock failure passes the catch-alls of a route whose source delivers again. All other failures still reach them. */
@Tag("camel-contract")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class CatchAllsIT extends OneItem {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private static final String LOST = "ended with LeaseLostException";

    enum CatchAll {
        DEAD_LETTERS,
        HANDLED,
        CONTINUED,
        CATCH,
        FALLBACK,
        STRATEGY
    }

    @BeforeEach
    void addBeans() {
        member.withShortTtl();
        member.context.addComponent("jms", BROKER.component());
        member.context.getRegistry().bind("take", journal.step("taken"));
        member.context.getRegistry().bind("lockInJava", (Processor) exchange -> {
            Redlock redlock = exchange.getContext().getRegistry().lookupByNameAndType("engine", Redlock.class);
            redlock.acquire(redlock.request("a").timeout(Duration.ofSeconds(1)))
                    .orElseThrow()
                    .close();
        });
    }

    @ParameterizedTest
    @EnumSource
    void aFileThatLosesItsLockComesAgainWhole(CatchAll handler) throws Exception {
        start(route -> guard(handler, route, this::loseLockOnceAndStore));

        assertThat(entriesAtSuccess()).containsExactly(LOST, "stored", "ended well");
    }

    /** The handler behind the queue has run before the sender learns of the failure. */
    @Test
    void soDoesOneThatWaitsForAQueueWithACatchAll() throws Exception {
        member.route(TestRoutes.of(r -> guard(CatchAll.DEAD_LETTERS, r.from("seda:work"), this::loseLockOnceAndStore)));
        start(route -> route.to("seda:work?waitForTaskToComplete=Always&timeout=0"));

        assertThat(entriesAtSuccess()).containsExactly("taken", LOST, "stored", "ended well");
    }

    @ParameterizedTest
    @EnumSource(names = {"DEAD_LETTERS", "CATCH", "STRATEGY"})
    void soDoesOneWhoseJavaCodeFindsRedisAway(CatchAll handler) throws Exception {
        start(
                "file:" + inbox + "?fileName=later",
                route ->
                        guard(handler, route, work -> work.to("bean:lockInJava").process(journal.step("stored"))));
        Redlock redlock = member.service.redlock();
        member.context.getRegistry().bind("engine", redlock);

        redis.get(0).freeze();
        Files.createFile(inbox.resolve("later"));
        assertThat(entriesAtEnd()).startsWith("ended with QuorumUnreachableException");
        redis.get(0).thaw();

        assertThat(entriesAtSuccess()).containsOnlyOnce("stored").doesNotContain("taken");
    }

    @Test
    void soDoesAMessageOfARouteInYaml() throws Exception {
        member.context.getRegistry().bind("watch", (Processor) item -> Referee.noteEnd(item, journal));
        member.context.getRegistry().bind("lose", (Processor) this::loseLockOnce);
        member.context.getRegistry().bind("store", journal.step("stored"));
        member.start();
        PluginHelper.getRoutesLoader(member.context).loadRoutes(ResourceHelper.fromString("routes.yaml", """
                - onException: {exception: [java.lang.Exception], handled: {constant: 'true'}, steps: [{to: 'bean:take'}]}
                - from:
                    uri: jms:yaml?transacted=true
                    steps:
                      - to: bean:watch
                      - to: redlock:a
                      - doTry:
                          steps: [{to: 'bean:lose'}, {to: 'bean:store'}]
                          doCatch: [{exception: [java.lang.Exception], steps: [{to: 'bean:take'}]}]
                """));
        send("jms:yaml");

        assertThat(entriesAtSuccess()).containsExactly(LOST, "stored", "ended well");
    }

    @Test
    void aFinallyAndAHandlerThatPassesTheFailureOnStillRun() throws Exception {
        start(route -> {
            route.errorHandler(new DeadLetterChannelBuilder("bean:take"));
            route.onException(Exception.class).handled(false).process(journal.step("alerted"));
            TryDefinition block = route.doTry();
            loseLockOnceAndStore(block);
            block.doFinally().process(journal.step("finally"));
        });

        assertThat(entriesAtSuccess())
                .containsSubsequence("finally", LOST, "stored", "finally", "ended well")
                .doesNotContain("taken");
    }

    @Test
    void aHandlerThatOnlyAlertsRunsBesideADeadLetterChannel() throws Exception {
        start(route -> {
            route.errorHandler(new DeadLetterChannelBuilder("bean:take"));
            route.onException(Exception.class).handled(false).process(journal.step("alerted"));
            loseLockOnceAndStore(route);
        });

        assertThat(entriesAtSuccess()).containsExactly("alerted", LOST, "stored", "ended well");
    }

    @Test
    void aHandlerThatNamesOurExceptionKeepsTheItem() throws Exception {
        start(route -> {
            route.onException(RedlockException.class).handled(true).process(journal.step("named"));
            guard(CatchAll.DEAD_LETTERS, route, this::loseLockOnceAndStore);
        });

        assertThat(entriesAtEnd()).containsExactly("named", "ended well");
    }

    @ParameterizedTest
    @ValueSource(strings = {"seda:in", "jms:acknowledged", "direct:in"})
    void aHandlerRescuesAnItemThatWouldNotComeAgain(String source) throws Exception {
        start(source, route -> guard(CatchAll.DEAD_LETTERS, route, this::loseLockOnceAndStore));

        send(source);

        assertThat(entriesAtEnd()).containsExactly("taken", "ended well");
    }

    @ParameterizedTest
    @ValueSource(strings = {"redlock:busy?timeout=200ms", "direct:tooLong", "direct:bad"})
    void aFailureThatWouldRecurReachesTheCatchAll(String work) throws Exception {
        member.route(TestRoutes.of(r -> {
            r.from("direct:tooLong")
                    .errorHandler(r.noErrorHandler())
                    .to("redlock:a?maxHold=3s")
                    .process(Referee::awaitLoss)
                    .log("Too late");
            r.from("direct:bad")
                    .errorHandler(r.noErrorHandler())
                    .to("redlock:a")
                    .throwException(new Referee.BadInput());
        }));
        redis.get(0).command("SET", "redlock:busy", "of another member");

        start(route -> guard(CatchAll.DEAD_LETTERS, route, block -> block.to(work)));

        assertThat(entriesAtEnd()).containsExactly("taken", "ended well");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void soDoesTheEndOfAJavaLeaseThatNobodyExtendsOrAdoptsInTime(boolean isHandedOver) throws Exception {
        start(
                "file:" + inbox + "?fileName=later",
                route -> guard(
                        CatchAll.DEAD_LETTERS,
                        route,
                        work -> work.process(file -> {
                            Redlock redlock = member.service.redlock();
                            try (Lease lease = redlock.acquire(
                                            redlock.request("a").ttl(Duration.ofSeconds(1)))
                                    .orElseThrow()) {
                                if (isHandedOver) {
                                    String handover = lease.handover(Duration.ofSeconds(1));
                                    redis.get(0).command("DEL", "redlock:a");
                                    redlock.adopt(handover).close();
                                }
                                await().until(() -> !lease.isValid());
                                lease.extend(Duration.ofSeconds(1));
                            }
                        })));
        member.context.getRegistry().bind("engine", member.service.redlock());
        Files.createFile(inbox.resolve("later"));

        assertThat(entriesAtEnd()).containsExactly("taken", "ended well");
    }

    @Test
    void aRouteWithoutOurFeaturesIsNotTraced() throws Exception {
        member.route(TestRoutes.of(r -> r.from("direct:other").to("redlock:a")));
        start(route -> guard(
                CatchAll.DEAD_LETTERS,
                route,
                block -> block.split(constant("1"))
                        .process(part -> part.getProperties().keySet().forEach(journal::write))));

        assertThat(entriesAtEnd()).contains("ended well").noneMatch(entry -> entry.startsWith("CamelRedlock"));
    }

    private void guard(CatchAll handler, RouteDefinition route, Consumer<ProcessorDefinition<?>> work) {
        switch (handler) {
            case DEAD_LETTERS -> work.accept(route.errorHandler(new DeadLetterChannelBuilder("bean:take")));
            case HANDLED, CONTINUED -> {
                var clause = route.onException(Exception.class);
                (handler == CatchAll.HANDLED ? clause.handled(true) : clause.continued(true)).to("bean:take");
                work.accept(route);
            }
            case CATCH -> {
                TryDefinition block = route.doTry();
                work.accept(block);
                block.doCatch(Exception.class).to("bean:take");
            }
            case FALLBACK -> {
                CircuitBreakerDefinition breaker = route.circuitBreaker();
                work.accept(breaker);
                breaker.onFallback().to("bean:take");
            }
            case STRATEGY -> work.accept(route.split(constant("1"), AggregationStrategies.groupedBody()));
        }
    }

    private void loseLockOnceAndStore(ProcessorDefinition<?> block) {
        block.to("redlock:a").process(this::loseLockOnce).process(journal.step("stored"));
    }

    private void send(String uri) {
        member.context.createProducerTemplate().sendBody(uri, "order");
    }
}
