// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.apache.camel.Component;
import org.apache.camel.component.quartz.QuartzComponent;
import org.apache.camel.pollconsumer.quartz.QuartzScheduledPollConsumerScheduler;
import org.apache.camel.support.LifecycleStrategySupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.impl.StdSchedulerFactory;

/** Several {@code master:} pollers start at once, while the first of them still creates Camel's Quartz component. */
@Tag("camel-contract")
final class QuartzPollersIT {

    private static final List<String> SCHEDULERS = List.of("quartz", "quartz", "#own");

    @AutoClose
    private final RedisNodes redis = RedisNodes.start(1);

    private final Set<String> polled = ConcurrentHashMap.newKeySet();
    private final Semaphore quartzMayStart = new Semaphore(0);

    @TempDir
    Path folder;

    @Test
    void allStartAndNoContextWaitsForAnother() throws Exception {
        try (TestMember slow = member("slow");
                TestMember standby = member("slow");
                TestMember quick = member("quick");
                AutoCloseable freesQuartzAfterAFailure = quartzMayStart::release) {
            slow.context.addLifecycleStrategy(new SlowQuartz());
            slow.start();
            await().until(quartzMayStart::hasQueuedThreads);
            standby.start();
            quick.start();
            awaitPolls("quick");

            quartzMayStart.release();

            awaitPolls("slow");
            assertThat(standby.context.getComponentNames()).doesNotContain("quartz");
        }
    }

    private void awaitPolls(String namespace) {
        await().untilAsserted(() -> assertThat(polled).contains(namespace + 0, namespace + 1, namespace + 2));
    }

    private TestMember member(String namespace) throws Exception {
        TestMember member = TestMember.of(redis, namespace + "-pollers");
        member.context.getRegistry().bind("own", new QuartzScheduledPollConsumerScheduler());
        return member.route(TestRoutes.of(routes -> {
            for (int i = 0; i < SCHEDULERS.size(); i++) {
                String id = namespace + i;
                routes.fromF(
                                "master:%s:file:%s?sendEmptyMessageWhenIdle=true&scheduler=%s&scheduler.cron=*+*+*+*+*+?",
                                namespace, folder.resolve(id), SCHEDULERS.get(i))
                        .process(exchange -> polled.add(id));
            }
        }));
    }

    /** Holds up the creation of the scheduler, as the database of a job store can. */
    private final class SlowQuartz extends LifecycleStrategySupport {

        @Override
        public void onComponentAdd(String name, Component component) {
            if (component instanceof QuartzComponent quartz) {
                quartz.setSchedulerFactory(new StdSchedulerFactory() {
                    @Override
                    public Scheduler getScheduler() throws SchedulerException {
                        quartzMayStart.acquireUninterruptibly();
                        quartz.setSchedulerFactory(null); // Camel's own factory gives the scheduler a unique name.
                        return quartz.getSchedulerFactory().getScheduler();
                    }
                });
            }
        }
    }
}
