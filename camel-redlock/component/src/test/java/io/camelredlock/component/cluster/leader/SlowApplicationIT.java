// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.Internals;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.component.internal.admin.monitor.NamespaceReport;
import io.camelredlock.component.internal.cluster.leader.NamespaceElection;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.camel.processor.aggregate.MemoryAggregationRepository;
import org.apache.camel.processor.aggregate.UseLatestAggregationStrategy;
import org.apache.camel.support.DefaultScheduledPollConsumerScheduler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Code of the application that blocks holds up neither the timer thread nor a namespace. */
@Tag("slow")
final class SlowApplicationIT extends TwoMembers {

    private final AtomicInteger queries = new AtomicInteger();
    private volatile boolean hangs;

    @Test
    void aLongDrainAsksTheRepositoryAFewTimesASecond() throws Exception {
        startAggregator();
        long start = System.nanoTime();

        a.peek("orders").setDisabled(true);

        await().during(Duration.ofSeconds(3))
                .until(() -> a.peek("orders").fencingToken().isPresent());
        assertThat((long) queries.get())
                .isBetween(
                        1L, 30 + 6 * Duration.ofNanos(System.nanoTime() - start).toSeconds());
    }

    @Test
    void aQueryThatHangsKeepsTheLeaseAndDelaysNothingElse() throws Exception {
        startAggregator();
        a.context.getShutdownStrategy().setTimeout(2);
        a.peek("orders").addEventListener(journal.leadership());
        hangs = true;

        a.peek("orders").setDisabled(true);

        assertTimersRun();
        await().until(() -> journal.has("follows"));
        NamespaceElection election = Internals.electionOf(a.peek("orders"));
        assertThat(election.report().role()).isEqualTo(NamespaceReport.Role.LEAVING);
        await().untilAsserted(() ->
                assertThat(election.waitsFor()).hasValue("an answer from a consumer or an aggregation repository"));
        workMayEnd.countDown();
        await().until(() -> election.fencingToken().isEmpty());
    }

    @Test
    void aSchedulerThatHangsInTheIdleCheckDelaysNothingElse() throws Exception {
        a.service.setResignWhenIdle(60_000);
        a.context.getRegistry().bind("own", new DefaultScheduledPollConsumerScheduler() {
            @Override
            public boolean isSchedulerStarted() {
                query();
                return super.isSchedulerStarted();
            }
        });
        a.route(TestRoutes.of(r -> r.from("master:orders:scheduler:poll?initialDelay=0&scheduler=#own")
                        .process(journal.step("polls"))))
                .start();
        await().until(() -> journal.has("polls"));

        hangs = true;

        assertTimersRun();
    }

    private void assertTimersRun() {
        await().until(() -> journal.has("hangs"));
        Internals.viewsOf(a.service).member().engine().schedule(Duration.ofMillis(500), () -> journal.write("timer"));
        await().until(() -> journal.has("timer"));
    }

    /** Its one group never completes, so a drain lasts until Camel's timeout. */
    private void startAggregator() throws Exception {
        MemoryAggregationRepository repository = new MemoryAggregationRepository() {
            @Override
            public Set<String> getKeys() {
                query();
                return workMayEnd.getCount() == 0 ? Set.of() : super.getKeys();
            }
        };
        a.route(TestRoutes.of(r -> r.from("master:orders:timer:work?delay=0&repeatCount=1")
                        .aggregate(r.constant(1), new UseLatestAggregationStrategy())
                        .aggregationRepository(repository)
                        .completionSize(9)
                        .completeAllOnStop()
                        .log("group")
                        .end()
                        .process(journal.step("collected"))))
                .start();
        await().until(() -> journal.has("collected"));
    }

    private void query() {
        queries.incrementAndGet();
        if (hangs) {
            journal.write("hangs");
            await().dontCatchUncaughtExceptions().until(() -> workMayEnd.getCount() == 0);
        }
    }
}
