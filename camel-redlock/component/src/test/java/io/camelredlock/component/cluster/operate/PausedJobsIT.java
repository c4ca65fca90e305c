// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.operate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator pauses the job of a route with {@code oncePerTick}. */
@Tag("slow")
final class PausedJobsIT extends OperatedMembers {

    private static final String STEP = "redlock:report?operation=oncePerTick";

    private static TestMember withJob(TestMember member, LambdaRouteBuilder route) throws Exception {
        up(member.route(TestRoutes.of(route)));
        soon().until(() -> admin(member).overview().toString().contains("jobs=[{name=report"));
        return member;
    }

    @Test
    void aRunCountsAsWorkEvenWhenItsLockIsFreed() throws Exception {
        TestMember a = withJob(
                member("a"),
                r -> r.from("timer:report?period=1h&delay=0")
                        .to(STEP + "&period=1h")
                        .process(journal.workUntil(workMayEnd, "run")));
        awaitEntry("run begins");

        admin(a).pause("report", "it hangs", null);
        admin(a).free("report", String.valueOf(admin(a).holder("report").get("grant")));

        soon().during(Duration.ofMillis(500))
                .untilAsserted(() -> assertWaitsFor(a, "report", Map.of(a.id(), "working")));
        workMayEnd.countDown();
        awaitPaused(a, "report");
        assertThat(journal.entries()).containsExactly("run begins", "run ends");
    }

    @Test
    void aNamespaceAndAJobOfOneNameBothPause() throws Exception {
        useNodes(1);
        TestMember a = withJob(
                restricted(member("a")).route(TestRoutes.master("report", "work", journal.step("route"))),
                r -> r.from("timer:report?period=200&delay=0")
                        .to(STEP + "&period=200ms")
                        .process(journal.step("job")));
        awaitEntry("route");
        awaitEntry("job");

        admin(a).pause("report", "maintenance", null);
        awaitPaused(a, "report");
        journal.clear();
        assertNoWorkFor(Duration.ofMillis(600));

        admin(a).resume("report");
        awaitEntry("route");
        awaitEntry("job");
    }

    @Test
    @Tag("lengthy")
    void nobodyCatchesUpASkippedTickUntilRunAgain() throws Exception {
        long first = Instant.now().getEpochSecond() + 15;
        long second = first + 8;
        List<Instant> ticks = new CopyOnWriteArrayList<>();
        LambdaRouteBuilder route = r -> r.from("quartz:report?cron=" + first % 60 + "," + second % 60 + "+*+*+*+*+?")
                .to(STEP + "&catchUp=6h")
                .process(exchange -> ticks.add(
                        Instant.ofEpochMilli(exchange.getMessage().getHeader(RedlockConstants.TICK, Long.class))))
                .process(journal.step("run"));
        TestMember a = withJob(member("paused-job-a").withShortTtl(), route);
        awaitEntry("run");
        journal.clear();
        admin(a).pause("report", "the figures are wrong", null);
        awaitPaused(a, "report");
        assertThatIllegalStateException()
                .isThrownBy(() -> admin(a).runAgain("report"))
                .withMessageContaining("paused");
        soon().until(() -> Instant.now().getEpochSecond() > second + 1);

        admin(a).resume("report");
        TestMember b = withJob(member("paused-job-b").withShortTtl(), route);
        assertNoWorkFor(TestMember.TTL.multipliedBy(2));

        admin(b).runAgain("report");
        awaitEntry("run");
        assertThat(ticks).extracting(Instant::getEpochSecond).containsExactly(first, second);
    }
}
