// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.schedule;

import static io.camelredlock.component.internal.support.engine.FeatureCounters.Event.MARK_UNWRITTEN;
import static io.camelredlock.component.internal.support.engine.FeatureCounters.Event.TICK_DROPPED;
import static io.camelredlock.component.internal.support.engine.FeatureCounters.Event.TICK_FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.camel.Exchange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Ticks while leases are lost, Redis fails and members stop. */
@Tag("slow")
@Tag("lengthy")
final class TickFaultsIT extends TwoTickingContexts {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    @Test
    void aLostLeaseRepeatsTheTickEvenIfTheRouteHandlesTheLoss() throws Exception {
        first.start(TestRoutes.of(r -> {
            r.onException(LeaseLostException.class).handled(true);
            r.from("direct:tick").to(step).process(longWork()).process(work.step("first finishes"));
        }));
        second.start(TestRoutes.of(r -> r.from("direct:tick").to(step).process(work.step("second finishes"))));
        CompletableFuture<Exchange> worker = fire(first, 1_000);
        soon().until(() -> work.has("1000 begins"));

        second.component().redlock().forceRelease(Resource.lock(name));
        soon().until(() -> first.component().redlock().leases() == 0);
        workMayEnd.countDown();
        ended(worker);
        ended(fire(second, 1_000));

        assertThat(work.entries()).containsExactly("1000 begins", "1000 ends", "second finishes");
        assertThat(count(first, TICK_FAILED)).isOne();
    }

    @Test
    void aTickInAnOutageAndTheTakeoverWaitAfterItRunsLate(RedisNodes nodes) throws Exception {
        startBoth(r -> r.from("direct:tick").to(step).process(shortWork()));
        nodes.get(0).kill();
        CompletableFuture<Exchange> one = fire(first, 1_000);
        CompletableFuture<Exchange> other = fire(second, 1_000);
        awaitWaiter(first);
        awaitWaiter(second);

        nodes.get(0).restartEmpty();

        soon().until(() -> first.component().redlock().takeoverDelay().isPresent());
        assertThat(ended(one).getException()).isNull();
        assertThat(ended(other).getException()).isNull();
        assertThat(work.entries()).containsExactly("1000");
    }

    @Test
    void eachTickRunsOrCountsAsDroppedAlthoughRedisLosesItsData(RedisNodes nodes) throws Exception {
        startBoth(r -> r.from("quartz:report?cron=0/2+*+*+*+*+?")
                .to(step)
                .process(exchange -> work.write(tickOf(exchange) + " " + droppedSoFar())));
        soon().until(() -> work.entries().size() > 1);
        // A member that has yet to record its run would send the marks again.
        soon().until(() -> first.component().redlock().leases()
                        + second.component().redlock().leases()
                == 0);
        nodes.get(0).kill();
        long lostAt = System.currentTimeMillis();
        soon().until(() -> System.currentTimeMillis() > lostAt + 5_000);
        List<String> before = work.entries();

        nodes.get(0).restartEmpty();

        soon().until(() -> work.entries().size() > before.size());
        String[] last = before.getLast().split(" ", 2);
        String[] next = work.entries().get(before.size()).split(" ", 2);
        long missed = (Long.parseLong(next[0]) - Long.parseLong(last[0])) / 2_000 - 1;
        assertThat(missed).isPositive();
        // The member that counts may not have heard of the very last run.
        assertThat(Long.parseLong(next[1]) - Long.parseLong(last[1])).isBetween(missed, missed + 1);
    }

    private long droppedSoFar() {
        return count(first, TICK_DROPPED) + count(second, TICK_DROPPED);
    }

    @Test
    void ticksThatComeFasterThanTheTakeoverWaitDoNotStartItAgain() throws Exception {
        first.component().getConfiguration().setTakeover(Takeover.STRICT); // every acquisition waits
        first.start(TestRoutes.of(
                r -> r.from("timer:fast?period=200").to(step + "&period=200").process(shortWork())));

        soon().until(() -> !work.entries().isEmpty());

        assertThat(count(first, TICK_DROPPED)).isPositive();
    }

    @Test
    void aMarkThatCannotBeWrittenIsCountedAndDoesNotFailTheExchange(RedisNodes nodes) throws Exception {
        first.start(TestRoutes.of(r ->
                r.from("direct:tick").to(step).process(exchange -> nodes.get(0).kill())));

        assertThat(ended(fire(first, 1_000)).getException()).isNull();

        assertThat(count(first, MARK_UNWRITTEN)).isOne();
    }

    @Test
    void aWaitingTickDoesNotHoldUpTheStopOfItsRoute() throws Exception {
        AtomicLong completed = new AtomicLong();
        second.start(
                TestRoutes.of(r -> r.from("direct:hold").to("redlock:" + name).process(longWork())));
        CompletableFuture<Exchange> holder = second.sendAsync("direct:hold");
        soon().until(() -> !work.entries().isEmpty());
        first.start(TestRoutes.of(r -> {
            r.onCompletion().onCompleteOnly().process(exchange -> completed.incrementAndGet());
            r.from("timer:once?delay=0&repeatCount=1")
                    .routeId("job")
                    .to(step + "&period=1h")
                    .process(shortWork());
        }));
        awaitWaiter(first);

        first.context.getRouteController().stopRoute("job");

        assertThat(first.context.getShutdownStrategy().isTimeoutOccurred()).isFalse();
        assertThat(completed).hasValue(1);
        assertThat(count(first, TICK_DROPPED))
                .as("while another member could run it")
                .isZero();
        assertThat(holder).isNotDone();
    }

    @Test
    void anotherMemberRunsTheTickThatAForcedStopCutShort() throws Exception {
        first.context.getShutdownStrategy().setTimeout(1);
        first.start(TestRoutes.of(r -> r.from("timer:once?delay=0&repeatCount=1")
                .setHeader("scheduledFireTime", r.constant(1_000))
                .to(step)
                .process(longWork())
                .process(work.step("first finishes"))));
        second.start(TestRoutes.of(r -> r.from("direct:tick").to(step).process(work.step("second finishes"))));
        soon().until(() -> work.has("1000 begins"));
        CompletableFuture<Exchange> waiter = fire(second, 1_000);
        awaitWaiter(second);

        first.context.stop();
        workMayEnd.countDown();

        ended(waiter);
        assertThat(work.entries()).contains("second finishes").doesNotContain("first finishes");
    }
}
