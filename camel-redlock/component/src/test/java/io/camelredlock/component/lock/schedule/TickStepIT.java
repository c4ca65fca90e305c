// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.schedule;

import static io.camelredlock.component.internal.support.engine.FeatureCounters.Event.TICK_DROPPED;
import static io.camelredlock.component.internal.support.engine.FeatureCounters.Event.TICK_FAILED;
import static io.camelredlock.component.internal.support.engine.FeatureCounters.Event.TICK_RAN;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockEndpoint;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.camel.Exchange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/** Which member runs a tick, and how the tick ends on the others, while Redis is well. */
@Tag("thorough")
final class TickStepIT extends TwoTickingContexts {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    @Test
    void oneMemberRunsTheTickAndTheOtherWaitsUntilItIsMarked() throws Exception {
        startBoth(r -> r.from("direct:tick").to(step).process(longWork()));
        CompletableFuture<Exchange> worker = fire(first, 1_000);
        soon().until(() -> work.has("1000 begins"));
        CompletableFuture<Exchange> waiter = fire(second, 1_000);
        awaitWaiter(second);
        assertThat(waiter).isNotDone();

        workMayEnd.countDown();

        assertThat(ended(worker).getMessage().getHeaders())
                .containsEntry(RedlockConstants.ACQUIRED, true)
                .containsKey(RedlockConstants.FENCING_TOKEN);
        assertThat(ended(waiter).getException()).isNull();
        assertThat(work.entries()).containsExactly("1000 begins", "1000 ends");
        assertThat(count(first, TICK_RAN)).isOne();
        assertThat(count(second, TICK_RAN) + count(second, TICK_DROPPED)).isZero();
    }

    @Test
    void aLateMemberEndsWithoutWaitingForTheCurrentRun(RedisNodes nodes) throws Exception {
        startBoth(r -> r.from("direct:tick").to(step).process(shortWork()));
        ended(fire(first, 60_000));
        ended(fire(first, 600_000));
        first.awaitFree(name);
        first.heldByOther(name);

        assertThat(ended(fire(second, 60_000)).getException()).isNull();
        assertThat(ended(fire(second, 600_000)).getException()).isNull();

        assertThat(work.entries()).containsExactly("60000", "600000");
        assertThat(count(second, TICK_DROPPED)).isZero();
        assertThat(nodes.get(0).keys("redlock-done:*" + name + "*"))
                .as("the finished tick, the begun tick and its runner")
                .hasSize(3);
    }

    @Test
    void aTransactionThatStandsByKeepsTheLocksThatItKeeps() throws Exception {
        startBoth(r -> {
            r.from("direct:lock").to("redlock:" + name + "-row?timeout=3s");
            r.from("direct:tick").to(step).process(longWork()).to("direct:lock");
        });
        CompletableFuture<Exchange> worker = fire(first, 60_000);
        soon().until(() -> work.has("60000 begins"));

        new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))
                .executeWithoutResult(open -> {
                    second.template().sendBody("direct:lock", "");
                    workMayEnd.countDown();
                    second.template().sendBodyAndHeader("direct:tick", "", "scheduledFireTime", 60_000);
                });

        assertThat(ended(worker).getException()).isInstanceOf(LockNotAcquiredException.class);
    }

    @Test
    void aTransactionKeepsItsTickWhileItWaitsForAnotherAndFailsWithBothNames() throws Exception {
        second.component().getConfiguration().setTimeout(1_000L);
        startBoth(r -> {
            r.from("direct:tick").to(step).process(longWork());
            r.from("direct:earlier").to("redlock:earlier-" + name + "?operation=oncePerTick");
        });
        CompletableFuture<Exchange> worker = fire(first, 60_000);
        soon().until(() -> work.has("60000 begins"));

        new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))
                .executeWithoutResult(open -> {
                    second.send("direct:earlier", Map.of("scheduledFireTime", 60_000));

                    assertThat(second.send("direct:tick", Map.of("scheduledFireTime", 60_000))
                                    .getException())
                            .hasMessageContainingAll("[" + name + "]", "[earlier-" + name + "]");
                    assertThat(second.isHeld("earlier-" + name)).isTrue();
                });
        assertThat(worker).isNotDone();
    }

    @Test
    void aMarkFarInTheFutureDropsTicksWhereasMinutesOfDifferenceDoNot() throws Exception {
        startBoth(r -> r.from("direct:tick").to(step).process(shortWork()));
        long now = System.currentTimeMillis();
        ended(fire(first, now + Duration.ofMinutes(10).toMillis()));
        assertThat(ended(fire(second, now)).getException()).isNull();
        assertThat(count(second, TICK_DROPPED)).isZero();

        ended(fire(first, now + Duration.ofDays(365).toMillis()));

        assertThat(ended(fire(second, now)).getException()).isNull();
        assertThat(count(second, TICK_DROPPED)).isOne();
        assertThat(work.entries()).hasSize(2);
    }

    @Test
    void aNewerTickReplacesTheWaitingOneAndRunsNeverOverlap() throws Exception {
        startBoth(r -> r.from("direct:tick").to(step).process(longWork()));
        CompletableFuture<Exchange> running = fire(first, 1_000);
        soon().until(() -> work.has("1000 begins"));
        CompletableFuture<Exchange> older = fire(second, 2_000);
        awaitWaiter(second);

        CompletableFuture<Exchange> newer = fire(second, 3_000);

        assertThat(ended(older).getException()).isNull();
        ended(fire(second, 3_000));
        ended(fire(second, 2_500));
        assertThat(count(second, TICK_DROPPED))
                .as("while another member could still run them")
                .isZero();
        workMayEnd.countDown();
        ended(running);
        ended(newer);
        assertThat(work.entries()).containsExactly("1000 begins", "1000 ends", "3000 begins", "3000 ends");
        assertThat(count(second, TICK_DROPPED)).isEqualTo(2);
    }

    @Test
    void aReplacedTickThatAnotherMemberRunsDoesNotCountAsDropped() throws Exception {
        startBoth(r -> r.from("direct:tick").to(step).process(longWork()));
        CompletableFuture<Exchange> running = fire(first, 1_000);
        soon().until(() -> work.has("1000 begins"));
        CompletableFuture<Exchange> same = fire(second, 1_000);
        awaitWaiter(second);
        CompletableFuture<Exchange> next = fire(second, 2_000);
        ended(same);

        workMayEnd.countDown();

        ended(running);
        ended(next);
        assertThat(work.entries()).containsExactly("1000 begins", "1000 ends", "2000 begins", "2000 ends");
        assertThat(count(first, TICK_DROPPED) + count(second, TICK_DROPPED)).isZero();
    }

    @Test
    void aWaitingTickThatAnotherMemberPassesCountsAsDropped() throws Exception {
        startBoth(r -> r.from("direct:tick").to(step).process(longWork()));
        CompletableFuture<Exchange> later = fire(first, 2_000);
        soon().until(() -> work.has("2000 begins"));
        CompletableFuture<Exchange> passed = fire(second, 1_000);
        awaitWaiter(second);

        workMayEnd.countDown();

        ended(later);
        assertThat(ended(passed).getException()).isNull();
        assertThat(work.has("1000 begins")).isFalse();
        assertThat(count(second, TICK_DROPPED)).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"unhandled", "handled", "deadLetter", "continued"})
    void aTickThatThrowsIsNotRunAgain(String handling) throws Exception {
        startBoth(r -> {
            switch (handling) {
                case "handled" -> r.onException(IllegalStateException.class).handled(true);
                case "continued" -> r.onException(IllegalStateException.class).continued(true);
                case "deadLetter" -> r.errorHandler(r.deadLetterChannel("log:dead?level=OFF"));
                default -> {}
            }
            r.from("direct:tick").to(step).process(longWork()).throwException(new IllegalStateException("broken"));
        });
        CompletableFuture<Exchange> worker = fire(first, 1_000);
        soon().until(() -> work.has("1000 begins"));
        CompletableFuture<Exchange> waiter = fire(second, 1_000);
        awaitWaiter(second);

        workMayEnd.countDown();

        assertThat(ended(worker).isFailed()).isEqualTo(handling.equals("unhandled"));
        assertThat(ended(waiter).getException()).isNull();
        assertThat(work.count("1000 begins")).isOne();
        assertThat(count(first, handling.equals("continued") ? TICK_RAN : TICK_FAILED))
                .isOne();
    }

    @Test
    void aRedeliveryReentersTheTick() throws Exception {
        AtomicInteger tries = new AtomicInteger();
        first.start(TestRoutes.of(r -> {
            r.from("direct:tick")
                    .errorHandler(r.defaultErrorHandler().maximumRedeliveries(1).redeliveryDelay(0))
                    .to("direct:job");
            r.from("direct:job").errorHandler(r.noErrorHandler()).to(step).process(exchange -> {
                if (tries.incrementAndGet() == 1) {
                    throw new IllegalStateException("only once");
                }
            });
        }));

        assertThat(ended(fire(first, 1_000)).getException()).isNull();

        assertThat(tries).hasValue(2);
        assertThat(count(first, TICK_RAN)).isOne();
    }

    @Test
    void periodNamesTheSlotAndOverridesTheHeader() throws Exception {
        long period = Duration.ofDays(36_500).toMillis(); // no slot ends during the test
        startBoth(r -> r.from("direct:tick").to(step + "&period=" + period).process(shortWork()));

        ended(fire(first, 1_000));
        ended(fire(second, 2_000)); // as after a misfire
        assertThat(second.send("direct:tick").getException()).isNull();

        assertThat(work.entries()).containsExactly(String.valueOf(System.currentTimeMillis() / period * period));
    }

    @Test
    void waitsAndHoldsWithoutLimitUnlessTold() throws Exception {
        first.component().getConfiguration().setTimeout(1L);
        first.start(TestRoutes.of(r -> r.from("direct:tick").to(step).process(shortWork())));
        Lease other = first.heldByOther(name);
        CompletableFuture<Exchange> unlimited = fire(first, 1_000);
        soon().during(Duration.ofMillis(200))
                .until(() -> first.component().redlock().waiters() == 1);

        other.release();

        assertThat(ended(unlimited).getException()).isNull();
        assertThat(work.entries()).containsExactly("1000");
        assertThat(maxHold(step)).isEqualTo(LeaseRequest.FOREVER.toMillis());
        assertThat(maxHold(step + "&maxHold=5m")).isEqualTo(300_000);
        assertThat(maxHold("redlock:plain")).isEqualTo(300_000);
    }

    @Test
    void workWithoutAResultSucceeds() throws Exception {
        Redlock redlock = first.start(TestRoutes.of(r -> {})).component().redlock();
        Once once = new Once(redlock, name);

        assertThat(redlock.<Object>use(redlock.request(name), (lease, signal) -> null))
                .isNull();
        assertThat(once.<Object>run("mail", (lease, signal) -> null)).isEmpty();
        assertThat(once.isDone("mail")).isTrue();
    }

    private long maxHold(String uri) {
        return first.context.getEndpoint(uri, RedlockEndpoint.class).getMaxHold();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTimeoutDropsTheTick(boolean fails) throws Exception {
        first.start(TestRoutes.of(r -> r.from("direct:tick")
                .to(step + "&timeout=50ms&failIfNotAcquired=" + fails)
                .process(shortWork())));
        Lease other = first.heldByOther(name);

        Exception failure = ended(fire(first, 1_000)).getException();

        assertThat(failure instanceof LockNotAcquiredException refused
                        && refused.holder().orElseThrow().equals(first.otherId()))
                .isEqualTo(fails);
        assertThat(work.entries()).isEmpty();
        other.release();
        soon().until(() -> ended(fire(first, 2_000)) != null && work.has("2000"));
        assertThat(count(first, TICK_DROPPED)).isOne();
    }

    @Test
    void refusesWhatWouldRunATickTwiceOrNever() throws Exception {
        first.start(TestRoutes.of(r -> {
            r.errorHandler(r.noErrorHandler());
            r.from("direct:tick").to(step).to("redlock:" + name + "?operation=release");
            r.from("direct:handover").to(step).to("redlock:" + name + "?operation=handover");
            r.from("direct:locked").to("redlock:" + name).to(step);
            r.from("direct:plain").to("redlock:" + name);
        }));

        assertThat(first.send("direct:tick").getException())
                .hasMessageContainingAll("scheduledFireTime is missing", "period=1h");
        assertThat(first.send("direct:tick", Map.of("scheduledFireTime", "soon"))
                        .getException())
                .hasMessageContaining("is no time, but soon");
        assertThat(ended(fire(first, 1_000)).getException()).hasMessageContaining("cannot be released");
        assertThat(first.send("direct:handover", Map.of("scheduledFireTime", 2_000))
                        .getException())
                .hasMessageContaining("or handed over");
        assertThat(first.send("direct:locked").getException()).hasMessageContaining("acquires the lock itself");
        assertThat(first.send("direct:plain", Map.of(RedlockConstants.OVERRIDE_OPERATION, "oncePerTick"))
                        .getException())
                .hasMessageContaining("set the operation in the URI");
        assertThat(first.send("direct:tick", Map.of(RedlockConstants.OVERRIDE_OPERATION, "acquire"))
                        .getException())
                .hasMessageContaining("set the operation in the URI");
    }
}
