// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.schedule;

import static io.camelredlock.component.internal.support.engine.FeatureCounters.Event.TICK_FAILED;
import static io.camelredlock.component.internal.support.engine.FeatureCounters.Event.TICK_RAN;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.integration.HeldLock;
import io.camelredlock.core.integration.LeaseReport;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.camel.Exchange;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A route works on after Redis has lost the lock of its tick, while a second member waits for that tick. */
@Tag("slow")
final class LostTickIT extends TwoTickingContexts {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private final String patientStep = step + "&onLost=ignore";
    private CompletableFuture<Exchange> worker = new CompletableFuture<>();
    private CompletableFuture<Exchange> waiter = new CompletableFuture<>();

    @Test
    void aTransactedRouteThatCompletesIsDone(RedisNodes nodes) throws Exception {
        loseAndRegain(nodes, r -> r.from("direct:tick").transacted().to(step).process(longWork()));

        workMayEnd.countDown();

        assertOnlyTheFirstWorks("1000 begins", "1000 ends");
        assertThat(count(first, TICK_RAN)).isOne();
    }

    @Test
    void aRouteThatFailsAtItsLossIsRepeatedAfterItsEnd(RedisNodes nodes) throws Exception {
        loseAndRegain(
                nodes, r -> r.from("direct:tick").to(step).process(longWork()).process(work.step("goes on")));

        workMayEnd.countDown();

        ended(waiter);
        assertThat(work.entries()).containsExactly("1000 begins", "1000 ends", "second");
        soon().until(() -> count(first, TICK_FAILED) == 1);
    }

    @Test
    void aRedeliveryDoesNotWaitForItsOwnRun(RedisNodes nodes) throws Exception {
        loseAndRegain(nodes, r -> {
            r.from("direct:tick")
                    .errorHandler(r.defaultErrorHandler().maximumRedeliveries(1).redeliveryDelay(0))
                    .to("direct:job");
            r.from("direct:job")
                    .errorHandler(r.noErrorHandler())
                    .to(patientStep)
                    .process(longWork())
                    .filter(exchange -> work.count("1000 ends") == 1)
                    .throwException(new IOException("the first try fails"));
        });

        workMayEnd.countDown();

        assertOnlyTheFirstWorks("1000 begins", "1000 ends", "1000 begins", "1000 ends");
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover", "copy", "handler"})
    void aRetryAfterTheLossDoesNotWaitForItsOwnRun(String way, RedisNodes nodes) throws Exception {
        loseAndRegain(nodes, r -> {
            switch (way) {
                case "failover" ->
                    r.from("direct:tick").loadBalance().failover().to("direct:job", "direct:job");
                case "copy" ->
                    r.from("direct:tick").process(exchange -> {
                        if (first.template().send("direct:job", exchange.copy()).isFailed()) {
                            first.template().send("direct:job", exchange.copy());
                        }
                    });
                default -> {
                    r.onException(LeaseLostException.class)
                            .handled(true)
                            .process(lost -> fire(first, 1_000).get());
                    r.from("direct:tick").to("direct:job");
                }
            }
            r.from("direct:job").to(step).process(longWork()).process(work.step("finishes"));
        });

        workMayEnd.countDown();

        assertOnlyTheFirstWorks("1000 begins", "1000 ends", "1000 begins", "1000 ends", "finishes");
    }

    @Test
    void anotherTickOnTheSameMemberWaits(RedisNodes nodes) throws Exception {
        loseAndRegain(nodes, r -> r.from("direct:tick").to(patientStep).process(longWork()));

        CompletableFuture<Exchange> next = fire(first, 2_000);
        awaitWaiter(first);
        soon().during(LockContext.TTL).until(() -> !work.has("2000 begins"));
        workMayEnd.countDown();

        ended(next);
        assertThat(work.entries()).containsExactly("1000 begins", "1000 ends", "2000 begins", "2000 ends");
    }

    @Test
    void theNextPartOfATransactedSplitDoesNotWaitForTheFirst(RedisNodes nodes) throws Exception {
        loseAndRegain(
                nodes,
                r -> r.from("direct:tick")
                        .transacted()
                        .split(r.constant("a,b"))
                        .to(patientStep)
                        .process(longWork())
                        .end()
                        .process(exchange -> work.write("finished before the commit: " + count(first, TICK_RAN))));

        workMayEnd.countDown();

        assertOnlyTheFirstWorks(
                "1000 begins", "1000 ends", "1000 begins", "1000 ends", "finished before the commit: 0");
    }

    @Test
    void aLockStepWithTheNameOfTheJobDoesNotWaitForItsOwnRun(RedisNodes nodes) throws Exception {
        loseAndRegain(
                nodes,
                r -> r.from("direct:tick")
                        .to(patientStep)
                        .process(longWork())
                        .to("redlock:" + name)
                        .process(work.step("locked")));

        workMayEnd.countDown();

        assertOnlyTheFirstWorks("1000 begins", "1000 ends", "locked");
    }

    @Test
    void oneFreeSufficesDuringTheTakeoverWait(RedisNodes nodes) throws Exception {
        // A roll call would end the wait before the operator comes.
        first.component().getConfiguration().setTakeover(Takeover.GUARDED);
        second.component().getConfiguration().setTakeover(Takeover.GUARDED);
        lose(nodes, r -> r.from("direct:tick").to(step).process(longWork()));
        Redlock operator = second.component().redlock();
        // The waiter's key may be there first, and a free would then miss the claim.
        soon().until(() -> nodes.get(0).ask(jedis -> jedis.hexists("{redlock:" + name + "}:meta", "s")));
        String grant = soon().ignoreExceptions()
                .until(this::holder, Optional::isPresent)
                .orElseThrow()
                .grant();
        assertThat(operator.takeoverDelay()).isPresent();

        new RedlockAdmin(second.context, null, "the test").free(name, grant);

        ended(waiter);
        assertThat(work.entries()).containsExactly("1000 begins", "second");
    }

    @Test
    void aForcedStopLeavesTheNewLeaseToExpire(RedisNodes nodes) throws Exception {
        first.context.getShutdownStrategy().setTimeout(1);
        CountDownLatch never = new CountDownLatch(1);
        loseAndRegain(nodes, r -> r.from("direct:tick").to(step).process(work.workUntil(never, "1000")));

        first.context.stop();

        assertThat(holder()).isPresent();
        assertThat(work.has("second")).isFalse();
        ended(waiter);
        assertThat(work.has("second")).isTrue();
        never.countDown();
    }

    private void lose(RedisNodes nodes, LambdaRouteBuilder routes) throws Exception {
        DataSourceTransactionManager database =
                new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
        first.context.getRegistry().bind("transactions", new SpringTransactionPolicy(database));
        first.start(TestRoutes.of(routes));
        second.start(TestRoutes.of(r -> r.from("direct:tick").to(step).process(work.step("second"))));
        worker = fire(first, 1_000);
        soon().until(() -> work.has("1000 begins"));
        waiter = fire(second, 1_000);
        awaitWaiter(second);

        List<LeaseReport> held = first.component().redlock().admin().leases();
        nodes.get(0).kill();
        soon().until(() -> held.stream().noneMatch(report -> report.lease().isValid())); // This ends the doubt.
        nodes.get(0).restartEmpty();

        soon().until(() -> first.component().redlock().admin().leases().stream().anyMatch(LeaseReport::isClaim));
    }

    private void loseAndRegain(RedisNodes nodes, LambdaRouteBuilder routes) throws Exception {
        lose(nodes, routes);
        soon().ignoreExceptions()
                .during(Duration.ofMillis(500))
                .until(() -> second.component().redlock().takeoverDelay().isEmpty()
                        && holder().toString()
                                .contains(first.component().redlock().options().memberId()));
        assertThat(work.entries()).containsExactly("1000 begins");
    }

    private Optional<HeldLock> holder() {
        return second.component().redlock().admin().holder(Resource.lock(name));
    }

    private void assertOnlyTheFirstWorks(String... entries) {
        assertThat(ended(worker).getException()).isNull();
        assertThat(ended(waiter).getException()).isNull();
        assertThat(work.entries()).containsExactly(entries);
        first.awaitFree(name);
    }
}
