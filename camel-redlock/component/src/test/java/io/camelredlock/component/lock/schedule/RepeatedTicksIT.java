// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.schedule;

import static io.camelredlock.component.internal.support.engine.FeatureCounters.Event.TICK_DROPPED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.Call;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Resource;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.quartz.QuartzComponent;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quartz.JobKey;
import org.quartz.Scheduler;
import org.quartz.impl.matchers.GroupMatcher;
import org.quartz.spi.OperableTrigger;

/** Ticks that no scheduler fires again: those that were cut off, missed or asked for. */
@Tag("camel-contract")
@Tag("slow")
@Tag("lengthy")
final class RepeatedTicksIT extends TwoTickingContexts {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private final ZonedDateTime due = Instant.now()
            .minus(2, ChronoUnit.HOURS)
            .truncatedTo(ChronoUnit.SECONDS)
            .atZone(ZoneOffset.UTC);
    private final String tick = String.valueOf(due.toInstant().toEpochMilli());
    private final String nightly = "quartz:report?trigger.timeZone=UTC&cron=" + due.getSecond() + "+" + due.getMinute()
            + "+" + due.getHour() + "+*+*+?";

    @ParameterizedTest
    @ValueSource(strings = {"loop", "split", "stopOnException", "subRoute"})
    void aMemberThatStartsLaterRepeatsTheTickOfAForcedStop(String shape) throws Exception {
        first.context.getShutdownStrategy().setTimeout(1);
        first.start(job(shape, exchange -> {
            work.write("first works");
            soon().pollDelay(Duration.ofMillis(50)).until(() -> true);
        }));
        soon().until(() -> overview(first).contains(name));
        admin(first).runAgain(name);
        soon().until(() -> work.has("first works"));

        first.context.stop();
        second.start(job(shape, exchange -> {}));

        soon().until(() -> work.has(tick + " report ends"));
        assertThat(work.count(tick + " report ends")).isOne();
        soon().until(() -> overview(second).contains("finished=" + due.toInstant() + ", outcome=succeeded"));
    }

    @Test
    void withoutRepeatsTheTickOfAForcedStopFailsUntilAnOperatorRunsItAgain() throws Exception {
        first.context.getShutdownStrategy().setTimeout(1);
        first.start(job(step + "&repeat=false", "loop", exchange -> {
            work.write("first works");
            soon().pollDelay(Duration.ofMillis(50)).until(() -> true);
        }));
        soon().until(() -> overview(first).contains(name));
        admin(first).runAgain(name);
        soon().until(() -> work.has("first works"));

        first.context.stop();
        second.start(job(step + "&repeat=false", "loop", exchange -> {}));

        soon().until(() -> overview(second).matches(".*outcome=(failed|succeeded).*"));
        second.awaitFree(name);
        assertThat(work.has(tick + " report ends")).isFalse();
        admin(second).runAgain(name);
        soon().until(() -> work.has(tick + " report ends"));
    }

    @Test
    void withoutRepeatsAWaitingExchangeEndsWhenTheRunOfAComputedNameIsCutOff() throws Exception {
        startBoth(r -> r.from("direct:tick")
                .to("redlock:tenants?operation=oncePerTick&repeat=false&lockName=" + name)
                .process(longWork())
                .process(shortWork()));
        CompletableFuture<Exchange> worker = fire(first, 1_000);
        soon().until(() -> work.has("1000 begins"));
        CompletableFuture<Exchange> waiter = fire(second, 1_000);
        awaitWaiter(second);

        first.component().redlock().forceRelease(Resource.lock(name));
        soon().until(() -> waiter.isDone() || work.count("1000 begins") > 1);
        workMayEnd.countDown();

        assertThat(ended(worker).getException()).isInstanceOf(LeaseLostException.class);
        assertThat(work.entries()).containsExactly("1000 begins", "1000 ends");
    }

    @Test
    void repeatIsRefusedOnALock() {
        assertThatThrownBy(
                        () -> first.start(TestRoutes.of(r -> r.from("direct:a").to("redlock:a?repeat=false"))))
                .hasStackTraceContaining("repeat=false needs operation=oncePerTick");
    }

    private RouteBuilder job(String shape, Processor row) {
        return job(step, shape, row);
    }

    private RouteBuilder job(String uri, String shape, Processor row) {
        List<Integer> rows = IntStream.range(0, 2_000).boxed().toList();
        return TestRoutes.of(r -> {
            r.errorHandler(r.defaultErrorHandler().logExhausted(false));
            r.from("direct:row").process(row);
            RouteDefinition route = r.from(nightly).to(uri).setBody(r.constant(rows));
            switch (shape) {
                case "loop" -> route.loop(rows.size()).process(row).end();
                case "split" -> route.split(r.body()).process(row).end();
                case "stopOnException" ->
                    route.split(r.body()).stopOnException().process(row).end();
                default -> route.loop(rows.size()).to("direct:row").end();
            }
            route.process(exchange ->
                    work.write(tickOf(exchange) + " " + exchange.getMessage().getHeader("triggerName") + " ends"));
        });
    }

    @Test
    void catchUpRunsTheMissedTickOnceAndCountsTheNightsBefore() throws Exception {
        LockContext.awaitAllNodes(
                first.start(TestRoutes.of(r -> {})).component().redlock());
        first.component()
                .redlock()
                .marks("oncePerTick", Duration.ofDays(8))
                .write(name, due.minusDays(3).toInstant().toEpochMilli());
        RouteBuilder.addRoutes(
                first.context, r -> r.from(nightly).to(step + "&catchUp=6h").process(shortWork()));
        second.start(TestRoutes.of(r -> r.from(nightly).to(step + "&catchUp=6h").process(shortWork())));

        soon().until(() ->
                overview(first).contains("succeeded") && overview(second).contains("succeeded"));

        assertThat(work.entries()).containsExactly(tick);
        assertThat(count(first, TICK_DROPPED) + count(second, TICK_DROPPED)).isEqualTo(2);
    }

    @Test
    void aTickIsRepeatedThroughEveryKindOfCall() throws Exception {
        Call.addRoutes(first.context, TestRoutes.of(r -> {
            for (Call call : Call.available()) {
                call.addTo(r.from(nightly.replace("report", call.name())), r, call.name());
                r.from("direct:" + call)
                        .to(step.replace(name, name + call))
                        .process(exchange -> work.write(call + tickOf(exchange)));
            }
        }));
        first.component().getConfiguration().setTtl(60_000L); // gives a busy node longer to answer
        first.context.start();

        for (Call call : Call.available()) {
            soon().until(() -> overview(first).contains(name + call + ","));
            admin(first).runAgain(name + call);
            soon().alias(call.name()).until(() -> work.has(call + tick));
        }
        assertThat(work.entries()).hasSameSizeAs(Call.available());
    }

    @Test
    void anOperatorRunsAFinishedTickAgainButNotWhileItRuns() throws Exception {
        first.component().getConfiguration().setTtl(60_000L); // gives a busy node longer to answer
        first.start(TestRoutes.of(r -> {
            r.from(nightly).to("direct:job");
            r.from("direct:job").to(step).process(longWork());
        }));
        soon().until(() -> overview(first).contains(name));
        admin(first).runAgain(name);
        soon().until(() -> work.has(tick + " begins"));
        soon().until(() -> overview(first)
                .contains("outcome=running, runner="
                        + first.component().redlock().options().memberId()));
        assertThatThrownBy(() -> admin(first).runAgain(name)).hasMessageContaining("runs the job now");
        assertThatThrownBy(() -> admin(first).runAgain("other")).hasMessageContaining("has no job");
        workMayEnd.countDown();
        first.awaitFree(name);

        assertThat(admin(first).runAgain(name)).contains(due.toInstant().toString());

        assertThat(first.component()
                        .redlock()
                        .marks("oncePerTick", Duration.ofDays(8))
                        .read(name))
                .hasValue(Long.parseLong(tick));
        soon().until(() -> work.count(tick + " ends") == 2);
    }

    @Test
    void aTickWithoutASchedulersRouteIsReportedAsLost() throws Exception {
        first.start(TestRoutes.of(
                r -> r.from("direct:tick").to(step).process(longWork()).process(shortWork())));
        CompletableFuture<Exchange> worker = fire(first, Long.parseLong(tick));
        soon().until(() -> work.has(tick + " begins"));

        first.component().redlock().forceRelease(Resource.lock(name));
        soon().until(() -> first.component().redlock().leases() == 0);
        workMayEnd.countDown();
        ended(worker);

        soon().until(() -> count(first, TICK_DROPPED) == 1);
        assertThat(overview(first)).contains("outcome=lost");
    }

    @Test
    void anIntervalNeedsNoPeriod() throws Exception {
        List<String> sources =
                List.of("quartz:q?trigger.repeatInterval=700", "timer:t?period=700", "scheduler:s?delay=700");
        startBoth(r -> sources.forEach(source -> r.from(source)
                .to("redlock:" + name + source.charAt(0) + "?operation=oncePerTick")
                .process(exchange -> work.write(source.charAt(0) + tickOf(exchange)))));

        soon().until(() -> sources.stream()
                .allMatch(source -> work.entries().stream()
                                .filter(entry -> entry.charAt(0) == source.charAt(0))
                                .count()
                        >= 3));

        assertThat(work.entries())
                .doesNotHaveDuplicates()
                .allMatch(entry -> Long.parseLong(entry.substring(1)) % 700 == 0);
    }

    @Test
    void aFiringThatAPeriodSwallowsCountsAsDropped() throws Exception {
        first.start(TestRoutes.of(r -> r.from("quartz:often?cron=*+*+*+*+*+?")
                .to(step + "&period=36500d")
                .process(shortWork())));

        soon().until(() -> count(first, TICK_DROPPED) >= 2 && !work.entries().isEmpty());

        assertThat(work.entries()).hasSize(1);
    }

    @Test
    void aMisfireKeepsItsScheduledTime() throws Exception {
        first.start(TestRoutes.of(r -> r.from(nightly).to(step).process(shortWork())));
        Scheduler quartz =
                first.context.getComponent("quartz", QuartzComponent.class).getScheduler();
        OperableTrigger trigger = (OperableTrigger) quartz.getTrigger(
                quartz.getTriggerKeys(GroupMatcher.anyGroup()).iterator().next());
        trigger.setStartTime(Date.from(due.toInstant()));

        quartz.rescheduleJob(trigger.getKey(), trigger);

        soon().until(() -> !work.entries().isEmpty());
        assertThat(work.entries()).containsExactly(tick);
    }

    @Test
    void eachStartByHandIsATickOfItsOwn() throws Exception {
        first.start(TestRoutes.of(r -> r.from(nightly).to(step).process(shortWork())));
        Scheduler quartz =
                first.context.getComponent("quartz", QuartzComponent.class).getScheduler();
        JobKey job = quartz.getJobKeys(GroupMatcher.anyGroup()).iterator().next();

        quartz.triggerJob(job);
        soon().until(() -> work.entries().size() == 1);
        quartz.triggerJob(job);
        soon().until(() -> work.entries().size() == 2);

        assertThat(work.entries()).doesNotHaveDuplicates().doesNotContain(tick);
    }

    @Test
    void aTimeThatTheRouteSetsWinsOverItsSchedule() throws Exception {
        first.start(TestRoutes.of(r -> List.of("quartz:q?cron=*+*+*+*+*+?", "timer:t?period=500")
                .forEach(source -> r.from(source)
                        .process(exchange -> exchange.getMessage().setHeader("scheduledFireTime", 1_234))
                        .to("redlock:" + name + source.charAt(0) + "?operation=oncePerTick")
                        .process(shortWork()))));

        soon().until(() -> work.entries().size() >= 2);

        assertThat(work.entries()).containsExactly("1234", "1234");
    }

    private static RedlockAdmin admin(LockContext member) {
        return new RedlockAdmin(member.context, null, "a test");
    }

    private static String overview(LockContext member) {
        return admin(member).overview().toString();
    }
}
