// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.component.internal.support.options.CapturedLog;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.ServiceStatus;
import org.apache.camel.component.quartz.QuartzComponent;
import org.apache.camel.routepolicy.quartz.CronScheduledRoutePolicy;
import org.apache.camel.routepolicy.quartz.ScheduledRoutePolicyConstants.Action;
import org.apache.camel.routepolicy.quartz.SimpleScheduledRoutePolicy;
import org.apache.camel.spi.RoutePolicy;
import org.apache.camel.support.service.ServiceHelper;
import org.apache.camel.throttling.ThrottlingExceptionRoutePolicy;
import org.apache.camel.throttling.ThrottlingInflightRoutePolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.quartz.JobKey;

/** The start warns of a policy that would suspend a {@code master:} route, and each cure that it names works. */
@Isolated
@Tag("camel-contract")
final class SuspendingPoliciesIT extends TwoMembers {

    private static final String FAR_AWAY = "0 0 0 1 1 ? 2099";

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @Test
    void eachPolicyThatSuspendsIsWarnedOfOnce() throws Exception {
        SimpleScheduledRoutePolicy simple = new SimpleScheduledRoutePolicy();
        simple.setRouteSuspendDate(Date.from(Instant.parse("2099-01-01T00:00:00Z")));
        ThrottlingInflightRoutePolicy unlimited = new ThrottlingInflightRoutePolicy();
        unlimited.setMaxInflightExchanges(0);
        add("master:orders:", "cron", suspending());
        add("master:orders:", "simple", simple);
        add("master:orders:", "inflight", new ThrottlingInflightRoutePolicy());
        add("master:orders:", "unlimited", unlimited);
        add("", "plain", suspending());
        a.start();
        assertThat(warnings()).hasSize(3);

        add("master:orders:", "late", new ThrottlingExceptionRoutePolicy(1, 1_000, 1_000, null));
        a.context.getRouteController().stopRoute("cron");
        a.context.getRouteController().startRoute("cron");

        assertThat(warnings())
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("'cron'", "CronScheduledRoutePolicy", "stop and start times"),
                        line -> assertThat(line).contains("'simple'", "stop and start times"),
                        line -> assertThat(line).contains("'inflight'", "fewer concurrent consumers"),
                        line -> assertThat(line).contains("'late'", "circuitBreaker"));
    }

    @Test
    void camelStillStopsAMasterRouteThatAPolicySuspends() throws Exception {
        CronScheduledRoutePolicy window = suspending();
        add("master:orders:", "work", window);
        a.start();

        fire(Action.SUSPEND);

        await().until(() -> ServiceHelper.isStopped(a.context.getRoute("work").getConsumer()));
    }

    @Test
    void stopAndStartTimesPauseTheRoute() throws Exception {
        CronScheduledRoutePolicy window = new CronScheduledRoutePolicy();
        window.setRouteStopTime(FAR_AWAY);
        window.setRouteStartTime(FAR_AWAY);
        add("master:orders:", "work", window);
        a.start();
        await().until(() -> journal.has("work"));

        fire(Action.STOP);
        await().until(() -> a.context.getRouteController().getRouteStatus("work") == ServiceStatus.Stopped);
        journal.clear();
        fire(Action.START);

        await().until(() -> journal.has("work"));
        assertThat(warnings()).isEmpty();
    }

    @Test
    void fewerConsumersLimitTheWorkInFlight() throws Exception {
        a.route(TestRoutes.of(r -> r.from("master:orders:seda:in?concurrentConsumers=2&pollTimeout=50")
                        .process(journal.workUntil(workMayEnd, "work"))))
                .start();
        ProducerTemplate sender = a.context.createProducerTemplate();
        List.of(1, 2, 3, 4).forEach(order -> sender.sendBody("seda:in", order));
        await().until(() -> journal.count("work begins") == 2);

        workMayEnd.countDown();

        await().until(() -> journal.count("work ends") == 4);
        assertThat(journal.entries()).startsWith("work begins", "work begins", "work ends");
        assertThat(warnings()).isEmpty();
    }

    @Test
    @SuppressWarnings("removal") // Camel 4.18 lacks the method that takes a text.
    void aCircuitBreakerSparesAFailingStepAndTriesItAgain() throws Exception {
        a.route(TestRoutes.of(r -> r.from("master:orders:timer:work?delay=0&period=20")
                        .circuitBreaker()
                        .resilience4jConfiguration()
                        .minimumNumberOfCalls(1)
                        .waitDurationInOpenState(1)
                        .end()
                        .process(journal.step("tried"))
                        .process(exchange -> {
                            if (journal.count("tried") == 1) {
                                throw new IllegalStateException("the first call fails");
                            }
                        })
                        .process(journal.step("worked"))
                        .onFallback()
                        .process(journal.step("spared"))))
                .start();

        await().until(() -> journal.has("worked"));
        assertThat(journal.entries()).startsWith("tried", "spared").containsSequence("spared", "tried", "worked");
        assertThat(warnings()).isEmpty();
    }

    private static CronScheduledRoutePolicy suspending() {
        CronScheduledRoutePolicy window = new CronScheduledRoutePolicy();
        window.setRouteSuspendTime(FAR_AWAY);
        window.setRouteResumeTime(FAR_AWAY);
        return window;
    }

    private void add(String prefix, String id, RoutePolicy policy) throws Exception {
        a.route(TestRoutes.of(r -> r.from(prefix + "timer:" + id + "?delay=0&period=20")
                .routeId(id)
                .routePolicy(policy)
                .process(journal.step(id))));
    }

    private void fire(Action action) throws Exception {
        a.context
                .getComponent("quartz", QuartzComponent.class)
                .getScheduler()
                .triggerJob(JobKey.jobKey("job-" + action + "-work", "jobGroup-work"));
    }

    private List<String> warnings() {
        return log.text()
                .lines()
                .filter(line -> line.contains("which Camel cannot suspend"))
                .toList();
    }
}
