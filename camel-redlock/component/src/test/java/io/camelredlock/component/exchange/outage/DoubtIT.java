// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import io.netty.channel.DefaultEventLoop;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.camel.AsyncCallback;
import org.apache.camel.AsyncProcessor;
import org.apache.camel.Exchange;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.apache.camel.support.AsyncProcessorSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Work under a lease pauses while an outage keeps that in doubt, and goes on unless somebody else has held the lock.
 */
@Tag("slow")
final class DoubtIT {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    @RegisterExtension
    final RedisNodesExtension redis = RedisNodesExtension.of(1);

    private final CompletableFuture<?> stepMayEnd = new CompletableFuture<>();
    private final List<Lease> leases = new CopyOnWriteArrayList<>();
    private final DataSourceTransactionManager database =
            new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID()));
    private CutOffMember cutOff;
    private LockContext member;
    private Journal journal;
    private FaultProxy link;

    @BeforeEach
    void connectThroughALink(RedisNodes nodes) {
        cutOff = new CutOffMember(nodes);
        link = cutOff.link;
        member = cutOff.locks;
        member.context.getRegistry().bind("required", new SpringTransactionPolicy(database));
        journal = member.journal;
    }

    @AfterEach
    void stop() {
        stepMayEnd.complete(null);
        cutOff.close();
    }

    @Test
    void eachKindOfWorkPausesAndGoesOn() throws Exception {
        start(r -> {
            r.from("direct:step").to("redlock:step").process(this::longStep).process(journal.step("next"));
            r.from("direct:permit")
                    .to("redlock:permit?permits=2")
                    .process(this::longStep)
                    .process(journal.step("next"));
            r.from("direct:tick")
                    .to("redlock:tick?operation=oncePerTick&period=1h")
                    .process(this::longStep)
                    .process(journal.step("next"));
            r.from("direct:key")
                    .idempotentConsumer(r.constant("key"), new RedlockIdempotentRepository("keys"))
                    .process(this::longStep)
                    .process(journal.step("next"));
            r.from("direct:block").policy(policy("block")).process(this::longStep);
            r.from("direct:commit").transacted("required").to("redlock:commit").process(this::longStep);
            r.from("direct:batch")
                    .split(r.constant(IntStream.range(0, 20).boxed().toList()))
                    .shareUnitOfWork()
                    .to("redlock:batch?lockName=part-${body}")
                    .end()
                    .process(this::longStep)
                    .process(journal.step("next"));
        });
        List<CompletableFuture<Exchange>> calls = Stream.of("step", "permit", "tick", "key", "block", "commit", "batch")
                .map(name -> member.sendAsync("direct:" + name))
                .toList();

        endStepsInDoubt(calls.size());
        await().during(Duration.ofSeconds(1)).until(() -> calls.stream().noneMatch(Future::isDone));
        assertThat(journal.entries()).isEmpty();
        link.heal();

        assertThat(calls).allSatisfy(call -> assertThat(failureOf(call)).isNull());
        assertThat(journal.count("next")).isEqualTo(5);
    }

    @Test
    void overtakenWorkFails() throws Exception {
        start(r -> {
            r.from("direct:step").to("redlock:step").process(this::longStep).process(journal.step("next"));
            r.from("direct:block").policy(policy("block")).process(this::longStep);
            r.from("direct:commit").transacted("required").to("redlock:commit").process(this::longStep);
        });
        List<String> names = List.of("step", "block", "commit");
        List<CompletableFuture<Exchange>> calls =
                names.stream().map(name -> member.sendAsync("direct:" + name)).toList();

        endStepsInDoubt(names.size());
        cutOff.overtake(names);
        assertThat(calls).noneMatch(Future::isDone);
        link.heal();
        await().atMost(Duration.ofSeconds(15)).until(() -> calls.stream().allMatch(Future::isDone));

        assertThat(calls)
                .allSatisfy(call -> assertThat(call.join().getException(LeaseLostException.class))
                        .isNotNull());
        assertThat(journal.entries()).isEmpty();
    }

    /** The lock with the long ttl is still valid when the pause begins, and reaches its maxHold in it. */
    @ParameterizedTest
    @ValueSource(strings = {"direct:step", "direct:commit"})
    void aLockThatIsLostDuringThePauseForAnotherFailsTheWork(String uri) throws Exception {
        member.component().getConfiguration().setMaxTtl(7_000L);
        start(r -> {
            r.from("direct:step").to("direct:both").process(journal.step("next"));
            r.from("direct:commit").transacted("required").to("direct:both");
            r.from("direct:both")
                    .to("redlock:short")
                    .to("redlock:long?ttl=7s&maxHold=7s")
                    .process(this::longStep);
        });
        CompletableFuture<Exchange> call = member.sendAsync(uri);
        await().until(() -> leases.size() == 1);
        link.cut();
        await().until(() -> member.component().redlock().admin().leases().stream()
                .anyMatch(report -> LeaseWatch.of(report.lease()).isInDoubt()));
        stepMayEnd.complete(null);
        await().until(LeaseWatch.of(leases.getFirst())::hasEnded);
        link.heal();

        assertThat(call.join().getException(LeaseLostException.class)).isNotNull();
        assertThat(journal.entries()).isEmpty();
    }

    @Test
    void nothingEntersALeaseInDoubt() throws Exception {

        start(r -> {
            r.from("direct:step")
                    .to("redlock:step?onLost=ignore")
                    .process(this::longStep)
                    .to("redlock:step?timeout=300ms")
                    .process(journal.step("entered"));
            r.from("direct:permit")
                    .to("redlock:permit?permits=2&onLost=ignore")
                    .process(this::longStep)
                    .to("redlock:permit?permits=2&timeout=300ms")
                    .process(journal.step("entered"));
            r.from("direct:call").to("redlock:call").process(this::enterAfterLongStep);
            r.from("direct:kept")
                    .transacted("required")
                    .split(r.constant(List.of(1, 2)))
                    .to("redlock:kept?timeout=1s")
                    .process(exchange -> {
                        if (stepMayEnd.isDone()) {
                            journal.write("entered");
                        }
                        longStep(exchange);
                    });
        });
        List<CompletableFuture<Exchange>> calls = Stream.of("step", "permit", "call", "kept")
                .map(name -> member.sendAsync("direct:" + name))
                .toList();

        endStepsInDoubt(calls.size());

        assertThat(calls)
                .allSatisfy(each -> assertThat(each.join().getException(QuorumUnreachableException.class))
                        .isNotNull());
        assertThat(journal.entries()).isEmpty();
    }

    @Test
    void aPauseFreesAnEventLoop() throws Exception {
        DefaultEventLoop loop = new DefaultEventLoop();
        AsyncProcessor replyOnLoop = new AsyncProcessorSupport() {
            @Override
            @SuppressWarnings("FutureReturnValueIgnored") // The exchange shows the outcome.
            public boolean process(Exchange exchange, AsyncCallback callback) {
                leases.add(exchange.getProperty(RedlockConstants.LEASE, Lease.class));
                stepMayEnd.thenRunAsync(
                        () -> {
                            journal.write("reply");
                            callback.done(false);
                        },
                        loop);
                return false;
            }
        };
        try {
            start(r -> {
                r.from("direct:step").to("redlock:step").process(replyOnLoop).process(journal.step("next"));
                r.from("direct:block").policy(policy("block")).process(replyOnLoop);
            });
            List<CompletableFuture<Exchange>> calls =
                    List.of(member.sendAsync("direct:step"), member.sendAsync("direct:block"));

            endStepsInDoubt(calls.size());
            await().until(() -> journal.count("reply") == 2);
            assertThat(loop.submit(() -> true)).succeedsWithin(PATIENCE);
            assertThat(calls).noneMatch(Future::isDone);
            link.heal();

            assertThat(calls).allSatisfy(call -> assertThat(failureOf(call)).isNull());
            assertThat(journal.entries()).containsExactly("reply", "reply", "next");
        } finally {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).await();
        }
    }

    /** Without the stop, each of these would pause for 30 s or longer. */
    @ParameterizedTest
    @CsvSource({"seda:step, false", "seda:step, true", "direct:step, false", "direct:commit, false"})
    void theTimeOutOfAStopEndsADoubt(String uri, boolean stopsContext) throws Exception {
        member.context.getShutdownStrategy().setTimeout(2);
        start(r -> {
            RouteDefinition route = r.from(uri).routeId("work");
            if (uri.endsWith("commit")) {
                route.transacted("required").to("redlock:a").process(this::longStep);
            } else {
                route.to("redlock:a").process(this::longStep).process(journal.step("next"));
            }
        });
        CompletableFuture<Exchange> call = member.sendAsync(uri);
        endStepsInDoubt(1);

        if (stopsContext) {
            member.context.stop();
        } else {
            member.context.getRouteController().stopRoute("work");
        }

        await().atMost(Duration.ofSeconds(15))
                .until(() -> call.isDone() && LeaseWatch.of(leases.getFirst()).hasEnded());
        assertThat(journal.entries()).isEmpty();
    }

    @Test
    void workFinishesIfRedisReturnsDuringAStop() throws Exception {
        start(r -> r.from("seda:in").to("redlock:a").process(this::longStep).process(journal.step("next")));
        member.template().sendBody("seda:in", "order");
        endStepsInDoubt(1);

        CompletableFuture<Void> stop = CompletableFuture.runAsync(member.context::stop);
        await().during(Duration.ofSeconds(1)).until(member.context::isStopping);
        link.heal();

        assertThat(stop).succeedsWithin(PATIENCE);
        assertThat(journal.entries()).containsExactly("next");
    }

    @Test
    void aForgottenItemReachesItsHandlerIfTheDoubtOutlastsAStop() throws Exception {
        member.context.getShutdownStrategy().setTimeout(8);
        start(r -> {
            r.errorHandler(r.deadLetterChannel("direct:store"));
            r.from("direct:store").process(journal.step("stored"));
            r.from("seda:in")
                    .routeId("work")
                    .to("redlock:a")
                    .process(this::longStep)
                    .process(journal.step("next"));
        });
        member.template().sendBody("seda:in", "order");
        endStepsInDoubt(1);

        member.context.getRouteController().stopRoute("work");

        assertThat(journal.entries()).containsExactly("stored");
    }

    /** Two items pause all the time, one is in a step until Redis is back, and one waits in its queue. */
    @Tag("lengthy")
    @Test
    void onlyAnItemThatWouldBeForgottenOutlastsTheUsualLimit() throws Exception {
        CompletableFuture<?> isBack = new CompletableFuture<>();
        member.context.addComponent("jms", BROKER.component());
        start(r -> {
            r.from("jms:paused").to("redlock:jms").process(this::longStep).process(journal.step("jms"));
            r.from("seda:paused").to("redlock:paused").process(this::longStep).process(journal.step("paused"));
            r.from("seda:busy")
                    .to("redlock:busy")
                    .process(exchange -> {
                        longStep(exchange);
                        isBack.join();
                    })
                    .process(journal.step("busy"));
            r.from("direct:sender").to("redlock:x?lockName=sent-${body}").to("seda:queued");
            r.from("seda:queued").process(this::longStep).process(journal.step("queued"));
            r.from("seda:rows").transacted("required").to("direct:call");
            r.from("direct:call")
                    .to("redlock:x?lockName=${exchangeId}")
                    .process(this::longStep)
                    .process(journal.step("call"));
        });
        Stream.of("jms:paused", "seda:paused", "seda:busy", "seda:rows", "direct:sender")
                .forEach(uri -> member.template().sendBody(uri, "1"));
        member.template().sendBody("direct:sender", 2);
        CompletableFuture<Exchange> call = member.sendAsync("direct:call");

        endStepsInDoubt(6);
        assertThat(call.get(60, TimeUnit.SECONDS).getException()).isInstanceOf(LeaseLostException.class);
        await().pollDelay(Duration.ofSeconds(5)).until(() -> true);
        link.heal();
        isBack.complete(null);

        await().untilAsserted(() ->
                assertThat(journal.entries()).containsExactlyInAnyOrder("jms", "paused", "busy", "queued", "queued"));
    }

    private void start(LambdaRouteBuilder routes) throws Exception {
        member.start(TestRoutes.of(routes::accept));
        LockContext.awaitAllNodes(member.component().redlock());
    }

    private static RedlockPolicy policy(String name) {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource(name);
        return policy;
    }

    private void longStep(Exchange exchange) {
        leases.add(exchange.getProperty(RedlockConstants.LEASE, Lease.class));
        stepMayEnd.join();
    }

    private void enterAfterLongStep(Exchange exchange) throws Exception {
        longStep(exchange);
        Redlock engine = member.component().redlock();
        engine.use(engine.request("call").timeout(Duration.ofMillis(300)), (_, _) -> {
            journal.write("entered");
            return true;
        });
    }

    /** Cuts the member off once that many steps run, and ends them when all its leases are in doubt. */
    private void endStepsInDoubt(int steps) {
        await().until(() -> leases.size() == steps);
        link.cut();
        await().until(() -> member.component().redlock().admin().leases().stream()
                .allMatch(report -> LeaseWatch.of(report.lease()).isInDoubt()));
        stepMayEnd.complete(null);
    }

    private static @Nullable Exception failureOf(CompletableFuture<Exchange> call) throws Exception {
        return call.get(PATIENCE.toSeconds(), TimeUnit.SECONDS).getException();
    }
}
