// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import java.util.List;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.ServiceStatus;
import org.apache.camel.component.quartz.QuartzComponent;
import org.apache.camel.routepolicy.quartz.CronScheduledRoutePolicy;
import org.apache.camel.routepolicy.quartz.ScheduledRoutePolicyConstants.Action;
import org.apache.camel.spi.RoutePolicy;
import org.apache.camel.support.service.ServiceHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.quartz.JobKey;

/** A policy cannot suspend a {@code master:} route, and each way round that the manual names works. */
@Isolated
@Tag("camel-contract")
final class SuspendingPoliciesIT extends TwoMembers {

    private static final String FAR_AWAY = "0 0 0 1 1 ? 2099";

    @Test
    void camelStillStopsAMasterRouteThatAPolicySuspends() throws Exception {
        CronScheduledRoutePolicy window = suspending();
        add("work", window);
        a.start();

        fire(Action.SUSPEND);

        await().until(() -> ServiceHelper.isStopped(a.context.getRoute("work").getConsumer()));
    }

    @Test
    void stopAndStartTimesPauseTheRoute() throws Exception {
        CronScheduledRoutePolicy window = new CronScheduledRoutePolicy();
        window.setRouteStopTime(FAR_AWAY);
        window.setRouteStartTime(FAR_AWAY);
        add("work", window);
        a.start();
        await().until(() -> journal.has("work"));

        fire(Action.STOP);
        await().until(() -> a.context.getRouteController().getRouteStatus("work") == ServiceStatus.Stopped);
        journal.clear();
        fire(Action.START);

        await().until(() -> journal.has("work"));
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
    }

    private static CronScheduledRoutePolicy suspending() {
        CronScheduledRoutePolicy window = new CronScheduledRoutePolicy();
        window.setRouteSuspendTime(FAR_AWAY);
        window.setRouteResumeTime(FAR_AWAY);
        return window;
    }

    private void add(String id, RoutePolicy policy) throws Exception {
        a.route(TestRoutes.of(r -> r.from("master:orders:timer:" + id + "?delay=0&period=20")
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
}
