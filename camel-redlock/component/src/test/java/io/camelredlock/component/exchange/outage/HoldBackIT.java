// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.CamelRelease;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.testkit.RedisNodes;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePattern;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.seda.SedaEndpoint;
import org.apache.camel.jta.JtaTransactionPolicy;
import org.apache.camel.support.service.ServiceHelper;
import org.apache.camel.util.StopWatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Who is held back, and until when. The server is new, and its takeover wait of three minutes outlasts every test. */
@Tag("slow")
@Tag("camel-contract")
@Execution(ExecutionMode.CONCURRENT)
class HoldBackIT {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private static final String JTA_TIMEOUT = "camel.redlock.jta-timeout";

    private final RedisNodes nodes = RedisNodes.builder().nodes(1).unknown().start();
    private final TestMember member = TestMember.of(nodes, "a");
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final List<Exception> failures = new CopyOnWriteArrayList<>();
    private final StopWatch watch = new StopWatch();
    private final List<Long> waits = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        member.context.getShutdownStrategy().setTimeUnit(TimeUnit.MILLISECONDS);
        member.context.getShutdownStrategy().setTimeout(100);
        member.context.getShutdownStrategy().setLogInflightExchangesOnTimeout(false);
        member.close();
        nodes.close();
    }

    @Test
    void onlyOneWayExchangesOfListedConsumersWithoutATimeoutWait() throws Exception {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("p");
        start(r -> {
            r.from("seda:lock").to("direct:lock");
            r.from("direct:lock").to("redlock:a");
            r.from("seda:policy").policy(policy).log("work");
            r.from("seda:permits").to("redlock:b?permits=2");
            r.from("seda:chosen").to("redlock:c?timeout=30s");
            r.from("seda:header")
                    .setHeader(RedlockConstants.OVERRIDE_TIMEOUT, r.constant("30s"))
                    .to("redlock:d");
            r.from("seda:try").to("redlock:e?operation=tryAcquire");
            r.from("timer:unknown?delay=0&repeatCount=1").to("redlock:f");
        });

        Stream.of("seda:chosen", "seda:header", "seda:try", "direct:lock").forEach(this::send);
        member.context.createProducerTemplate().send("seda:lock", ExchangePattern.InOut, exchange -> {});
        await().until(() -> failures.size() == 6);
        Stream.of("seda:lock", "seda:policy", "seda:permits").forEach(this::send);

        awaitHeld(3);
        assertThat(failures).hasSize(6).hasOnlyElementsOfType(TakeoverPendingException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"service", "component", "retryCount"})
    void aLimitOfTheEngineKeepsItsMeaningEvenIfItIsTheDefault(String chosen) throws Exception {
        switch (chosen) {
            case "service" -> member.service.setTimeout(30_000);
            case "component" ->
                member.context
                        .getComponent("redlock", RedlockComponent.class)
                        .getConfiguration()
                        .setTimeout(30_000);
            default -> member.service.setRetryCount(3);
        }
        start(r -> r.from("seda:in").to("redlock:a"));

        send("seda:in");

        awaitFailure("exceeds the timeout");
    }

    @Test
    void aStopReturnsTheItemsAtOnceAndARestartHoldsThemBackAgain(@TempDir Path folder) throws Exception {
        Files.createFile(folder.resolve("order"));
        start(r -> {
            r.from("file:" + folder + "?initialDelay=0").routeId("files").to("redlock:a");
            r.from("jms:stops?transacted=true").routeId("queue").to("direct:lock");
            r.from("direct:lock").toD("redlock:${body}");
        });
        send("jms:stops");
        awaitHeld(2);

        for (String route : List.of("files", "queue")) {
            assertThat(member.context.getRouteController().stopRoute(route, 1, TimeUnit.MINUTES, true))
                    .isTrue();
            member.context.getRouteController().startRoute(route);
            awaitHeld(2);
        }
        member.context.stop();

        assertThat(member.context.getShutdownStrategy().isTimeoutOccurred()).isFalse();
        assertThat(failures)
                .hasSize(4)
                .allSatisfy(failure -> assertThat(failure).hasMessageContaining("its route stops"));
        assertThat(folder.resolve("order")).exists();
    }

    @Test
    void aCopyThatWouldNotComeAgainWaitsUntilTheShutdownTimesOut() throws Exception {
        start(r -> {
            r.from("jms:tapped?transacted=true").wireTap("direct:lock");
            r.from("direct:lock").to("redlock:a");
        });
        send("jms:tapped");
        awaitHeld(1);

        member.context.getShutdownStrategy().setTimeout(2);
        member.context.stop();

        assertThat(member.context.getShutdownStrategy().isTimeoutOccurred()).isTrue();
    }

    @Test
    void aStopAlsoTurnsAwayTheRemainingPartsOfASplit() throws Exception {
        start(r -> r.from("jms:parts?transacted=true")
                .split(r.constant(Collections.nCopies(500, "part")))
                .to("redlock:a"));
        send("jms:parts");
        awaitHeld(1);
        member.context.getShutdownStrategy().setTimeout(45); // one look for each part would take 50 s

        member.context.stop();

        assertThat(member.context.getShutdownStrategy().isTimeoutOccurred()).isFalse();
    }

    @Test
    void aThrottledConsumerIsNoStop(@TempDir Path folder) throws Exception {
        Files.createFile(folder.resolve("order"));
        start(r -> r.from("file:" + folder + "?initialDelay=0").routeId("in").to("redlock:a"));
        awaitHeld(1);

        ServiceHelper.suspendService(member.context.getRoute("in").getConsumer());

        await().during(Duration.ofMillis(500)).until(failures::isEmpty);
    }

    @Test
    void theRestOfTheBacklogStaysInItsSource() throws Exception {
        start(r -> r.from("seda:in?purgeWhenStopping=true").toD("redlock:${exchangeId}"));
        SedaEndpoint queue = (SedaEndpoint) member.context.getRoutes().get(0).getEndpoint();

        IntStream.range(0, 201).forEach(item -> queue.getQueue().add(queue.createExchange()));

        awaitHeld(1);
        await().during(Duration.ofMillis(500)).until(() -> queue.getQueue().size() == 200);
        queue.purgeQueue();
    }

    @Test
    void theTimeOutOfATransactionEndsTheWait() throws Exception {
        DataSourceTransactionManager manager =
                new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
        manager.setDefaultTimeout(2);
        member.context.getRegistry().bind("transactions", manager);
        start(r -> r.from("seda:in").transacted().to("redlock:a"));

        send("seda:in");

        awaitFailure("the time-out of its transaction");
        awaitHeld(0);
    }

    /** With a limit for each part, these would take 320 s. */
    @ParameterizedTest
    @ValueSource(strings = {"jms:shared?transacted=true&transactionTimeout=2", "seda:jta"})
    void allPartsShareOneLimit(String source) throws Exception {
        assumeTrue(CamelRelease.RUNS_JTA || source.startsWith("jms:"));
        start(r -> {
            r.from(source).to(source.contains("jta") ? "direct:jta" : "direct:parts");
            addJtaRoute(r, "direct:parts");
            r.from("direct:parts")
                    .split(r.constant(Collections.nCopies(200, "part")))
                    .removeProperties("*")
                    .split(r.body())
                    .to("direct:lock");
            timeTheLock(r);
        });

        send(source);

        await().until(() -> waits.size() == 200);
        assertThat(failures)
                .allSatisfy(failure -> assertThat(failure)
                        .hasMessageContaining(
                                source.contains("jta") ? JTA_TIMEOUT : "the time-out of its transaction"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"seda:transactions", "jms:groups?transacted=true&transactionTimeout=2"})
    void aNewTransactionOrAnAggregateHasItsOwnLimit(String source) throws Exception {
        assumeTrue(CamelRelease.RUNS_JTA || source.startsWith("jms:"));
        start(r -> {
            r.from(source)
                    .split(r.constant("1,2"))
                    .process(part -> watch.restart())
                    .to(source.contains("groups") ? "direct:group" : "direct:jta");
            addJtaRoute(r, "direct:lock");
            r.from("direct:group")
                    .aggregate(r.body(), (kept, next) -> next)
                    .completionSize(1)
                    .to("direct:lock");
            timeTheLock(r);
        });

        send(source);

        await().until(() -> waits.size() == 2);
        assertThat(waits.get(1)).isGreaterThan(1_500);
    }

    private void timeTheLock(RouteBuilder r) {
        r.from("direct:lock")
                .doTry()
                .to("redlock:a")
                .doCatch(TakeoverPendingException.class)
                .process(failed -> {
                    failures.add(failed.getProperty(Exchange.EXCEPTION_CAUGHT, Exception.class));
                    waits.add(watch.taken());
                });
    }

    private void addJtaRoute(RouteBuilder r, String next) {
        if (CamelRelease.RUNS_JTA) {
            bindJta();
            r.from("direct:jta").transacted("jta").to(next);
        }
    }

    /** The limit rests on the stated time-out alone, so the policy needs no manager. */
    private void bindJta() {
        member.context.getPropertiesComponent().addInitialProperty(JTA_TIMEOUT, "2s");
        member.context.getRegistry().bind("jta", new JtaTransactionPolicy() {
            @Override
            public void run(JtaTransactionPolicy.Runnable steps) throws Throwable {
                steps.run();
            }
        });
    }

    private void start(LambdaRouteBuilder routes) throws Exception {
        member.service.setMaxTtl(180_000L);
        member.context.getRegistry().bind("meters", meters);
        member.context.addComponent("jms", BROKER.component());
        member.addService().route(TestRoutes.of(r -> {
            r.onException(Exception.class)
                    .logExhausted(false)
                    .onExceptionOccurred(failed -> failures.add(failed.getException()))
                    .maximumRedeliveries(0);
            routes.accept(r);
        }));
        member.start();
        LockContext.awaitAllNodes(member.service.redlock());
    }

    private void send(String uri) {
        member.context
                .createProducerTemplate()
                .send(uri, exchange -> exchange.getMessage().setBody("order"));
    }

    private void awaitHeld(int count) {
        await().untilAsserted(() ->
                assertThat(meters.get("redlock.held.back").gauge().value()).isEqualTo(count));
    }

    private void awaitFailure(String text) {
        await().until(() -> !failures.isEmpty());
        assertThat(failures.get(0)).isInstanceOf(TakeoverPendingException.class).hasMessageContaining(text);
    }
}
