// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.support.camel.RouteStopState;
import io.camelredlock.testkit.RedisNodesExtension;
import org.apache.camel.Route;
import org.apache.camel.support.service.ServiceHelper;
import org.apache.camel.throttling.ThrottlingExceptionRoutePolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ticks whose consumer a route policy or an operator pauses. */
@Tag("camel-contract")
@Tag("slow")
final class PausedTicksIT extends TwoTickingContexts {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private static final String TIMER = "timer:job?period=86400000&delay=0";
    private static final String QUARTZ = "quartz:job?trigger.repeatInterval=86400000";

    @ParameterizedTest
    @ValueSource(strings = {TIMER, QUARTZ})
    void aTickThatOpensACircuitCountsAsFailed(String source) throws Exception {
        first.start(TestRoutes.of(r -> r.from(source)
                .routeId("job")
                .routePolicy(new ThrottlingExceptionRoutePolicy(1, 600_000, 600_000, null))
                .to(step)
                .process(shortWork())
                .throwException(new IllegalStateException("the printer is out of paper"))));

        soon().untilAsserted(() -> assertThat(new RedlockAdmin(first.context, null, "a test")
                        .overview()
                        .toString())
                .contains("outcome=failed"));
        assertThat(ServiceHelper.isStarted(job().getConsumer())).isFalse();
        second.start(TestRoutes.of(r -> r.from("direct:tick").to(step).process(shortWork())));
        ended(fire(second, Long.parseLong(work.entries().get(0))));

        assertThat(work.entries()).hasSize(1);
    }

    @Test
    void aTickWhoseStepsAStoppedConsumerRejectsRunsAgain() throws Exception {
        first.start(TestRoutes.of(r -> r.from(QUARTZ)
                .routeId("job")
                .setHeader("scheduledFireTime", r.constant(1_000))
                .to(step)
                .process(longWork())
                .process(work.step("first finishes"))));
        second.start(TestRoutes.of(r -> r.from("direct:tick").to(step).process(work.step("second finishes"))));
        soon().until(() -> work.has("1000 begins"));

        ServiceHelper.stopService(job().getConsumer());
        workMayEnd.countDown();
        ended(fire(second, 1_000));

        assertThat(work.entries()).contains("second finishes").doesNotContain("first finishes");
    }

    @Test
    void aWaitingTickDoesNotHoldUpASuspension() throws Exception {
        second.start(
                TestRoutes.of(r -> r.from("direct:hold").to("redlock:" + name).process(longWork())));
        var holder = second.sendAsync("direct:hold");
        soon().until(() -> !work.entries().isEmpty());
        first.start(TestRoutes.of(r -> r.from(TIMER).routeId("job").to(step)));
        awaitWaiter(first);

        first.context.getRouteController().suspendRoute("job");

        assertThat(first.context.getShutdownStrategy().isTimeoutOccurred()).isFalse();
        assertThat(holder).isNotDone();
    }

    @Test
    void onlyCamelSuspendsOrStopsARoute() throws Exception {
        first.start(TestRoutes.of(r -> r.from(TIMER).routeId("job").to(step)));
        var routes = first.context.getRouteController();

        routes.suspendRoute("job");
        assertThat(RouteStopState.of(job())).isEqualTo(RouteStopState.SUSPENDED);
        routes.resumeRoute("job");
        assertThat(RouteStopState.of(job())).isEqualTo(RouteStopState.RUNNING);
        routes.stopRoute("job");
        assertThat(RouteStopState.of(job())).isEqualTo(RouteStopState.STOPPING);
        routes.startRoute("job");
        ServiceHelper.suspendService(job().getConsumer());
        assertThat(RouteStopState.of(job())).isEqualTo(RouteStopState.RUNNING);
    }

    private Route job() {
        return first.context.getRoute("job");
    }
}
