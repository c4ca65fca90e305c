// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.camel.component.quartz.QuartzComponent;
import org.apache.camel.support.PluginHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.quartz.JobKey;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.TriggerBuilder;
import org.quartz.impl.matchers.GroupMatcher;

/** The step behind Camel's real schedulers. */
@Tag("camel-contract")
@Tag("slow")
final class TickSchedulersIT extends TwoTickingContexts {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(3);

    private static final String NEW_YEAR = "?cron=0+0+0+1+1+?";

    @Test
    void eachSchedulerRunsEachTickOnce() throws Exception {
        List<String> sources = List.of(
                "quartz:q?cron=*+*+*+*+*+?",
                "cron:c?schedule=*+*+*+*+*+?",
                "timer:t?delay=0&period=300",
                "scheduler:s?initialDelay=0&delay=300");
        startBoth(r -> sources.forEach(source -> r.from(source)
                .to("redlock:" + name + source.charAt(0) + "?operation=oncePerTick"
                        + (source.contains("*") ? "" : "&period=1s"))
                .process(exchange -> work.write(source.charAt(0) + " " + tickOf(exchange)))));

        soon().until(() -> sources.stream()
                .allMatch(source -> work.entries().stream()
                                .filter(entry -> entry.charAt(0) == source.charAt(0))
                                .count()
                        >= 3));

        assertThat(work.entries()).doesNotHaveDuplicates().allMatch(entry -> entry.endsWith("000"));
    }

    @Test
    void twentyJobsAtOneInstantRunTogetherOnTenQuartzThreads() throws Exception {
        startBoth(r -> IntStream.range(0, 20)
                .forEach(job -> r.from("quartz:job" + job + NEW_YEAR)
                        .to("redlock:" + name + job + "?operation=oncePerTick")
                        .process(work.workUntil(workMayEnd, "job"))));
        assertThat(scheduler(first).getMetaData().getThreadPoolSize()).isEqualTo(10);
        Instant now = Instant.now();

        fireAll(first, now);
        fireAll(second, now);

        soon().until(() -> work.count("job begins") == 20 && inflight() == 40);
        soon().until(() -> scheduler(first).getCurrentlyExecutingJobs().isEmpty()
                && scheduler(second).getCurrentlyExecutingJobs().isEmpty());
        assertThat(work.has("job ends")).isFalse();
        workMayEnd.countDown();
        soon().until(() -> inflight() == 0);
        assertThat(work.count("job begins")).isEqualTo(20);
    }

    @Test
    void aQuartzJobWithoutTheStepKeepsItsThread() throws Exception {
        first.start(TestRoutes.of(r -> {
            r.from("direct:tick").to(step);
            r.from("quartz:plain" + NEW_YEAR).threads().process(work.workUntil(workMayEnd, "job"));
        }));

        fireAll(first, Instant.now());

        soon().until(() -> work.has("job begins")
                && PluginHelper.getAsyncProcessorAwaitManager(first.context).size() == 1);
        assertThat(scheduler(first).getCurrentlyExecutingJobs()).hasSize(1);
    }

    @Test
    void aMisfireRewritesTheFireTimeAndPeriodStillRunsTheTickOnce() throws Exception {
        List<Object> fireTimes = new CopyOnWriteArrayList<>();
        startBoth(r -> r.from("quartz:yearly" + NEW_YEAR)
                .process(exchange -> fireTimes.add(exchange.getMessage().getHeader("scheduledFireTime")))
                .to(step + "&period=36500d")
                .process(shortWork()));
        Instant missed = Instant.now().minus(1, ChronoUnit.HOURS);

        fireAll(first, missed);
        soon().until(() -> work.entries().size() == 1);
        fireAll(second, missed);

        soon().until(() -> fireTimes.size() == 2 && inflight() == 0);
        assertThat(fireTimes).doesNotHaveDuplicates().doesNotContain(Date.from(missed));
        assertThat(work.entries()).hasSize(1);
    }

    private static void fireAll(LockContext member, Instant time) throws SchedulerException {
        Scheduler scheduler = scheduler(member);
        for (JobKey job : scheduler.getJobKeys(GroupMatcher.anyGroup())) {
            scheduler.scheduleJob(TriggerBuilder.newTrigger()
                    .forJob(job)
                    .startAt(Date.from(time))
                    .build());
        }
    }

    private int inflight() {
        return first.context.getInflightRepository().size()
                + second.context.getInflightRepository().size();
    }

    private static Scheduler scheduler(LockContext member) {
        return member.context.getComponent("quartz", QuartzComponent.class).getScheduler();
    }
}
