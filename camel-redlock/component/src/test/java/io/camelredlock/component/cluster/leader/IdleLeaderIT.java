// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static io.camelredlock.component.Internals.electionOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.BrokenComponent;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.quartz.QuartzComponent;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With resignWhenIdle, a leader resigns if none of its routes works. */
@Tag("slow")
final class IdleLeaderIT extends TwoMembers {

    @BeforeEach
    void resignWhenIdle() {
        a.service.setResignWhenIdle(2_500);
    }

    @ParameterizedTest
    @ValueSource(strings = {"by Camel", "by a supervisor", "by hand"})
    void resignsIfTheRouteFailsToStart(String started) throws Exception {
        a.context.addComponent("broken", new BrokenComponent());
        if (started.equals("by a supervisor")) {
            a.context.getRouteController().supervising();
        }
        boolean byHand = started.equals("by hand");
        a.route(TestRoutes.of(r -> r.from("master:orders:broken:queue")
                        .routeId("work")
                        .autoStartup(!byHand)
                        .stop()))
                .start();
        if (byHand) {
            a.context.getRouteController().startRoute("work");
        }
        a.leading("orders");
        b.route(route("master:orders:timer:work?delay=0&period=20", "b")).start();

        await().until(() -> journal.has("b"));
        assertThat(a.service.isLeader("orders")).isFalse();
    }

    @Test
    @Tag("camel-contract")
    void resignsIfStartedConsumersAreNeverTriggered() throws Exception {
        a.route(TestRoutes.of(r -> r.from("scheduler:poll?startScheduler=false")
                        .routeId("poll")
                        .routePolicy(ClusteredRoutePolicy.forNamespace("orders"))
                        .process(journal.step("a"))))
                .route(underPolicy("busy"))
                .start();
        await().until(() -> journal.has("busy")
                && a.context.getRouteController().getRouteStatus("poll").isStarted());
        assertThat(idleRoutes()).containsExactly("poll");

        b.route(ticking("b")).start();
        a.context.getRouteController().suspendRoute("work");

        await().until(() -> journal.has("b"));
        assertThat(journal.has("a")).isFalse();
    }

    @Test
    @Tag("camel-contract")
    void aTimerFiresAlthoughItsOwnStartHasNotScheduledIt() throws Exception {
        a.addService();
        a.context.addEndpoint(LateTimerEndpoint.URI, new LateTimerEndpoint(a.context));

        a.route(route("master:orders:" + LateTimerEndpoint.URI, "a")).start();

        await().until(() -> journal.has("a"));
    }

    @Test
    void consumersThatWaitOrHaveFinishedAreNotIdle() throws Exception {
        for (String uri : List.of(
                "timer:late?delay=1h",
                "timer:once?delay=-1&repeatCount=1",
                "scheduler:late?initialDelay=3600000",
                "scheduler:once?initialDelay=0&delay=1&repeatCount=1",
                "seda:empty")) {
            a.route(route("master:orders:" + uri, "a"));
        }
        a.start();

        await().until(() -> journal.count("a") >= 2);
        await().during(Duration.ofMillis(500))
                .until(() -> a.service.isLeader("orders") && idleRoutes().isEmpty());
    }

    @Test
    @Tag("camel-contract")
    void resignsIfQuartzIsInStandby() throws Exception {
        QuartzComponent quartz = a.context.getComponent("quartz", QuartzComponent.class);
        quartz.setProperties(
                Map.of("org.quartz.scheduler.instanceName", "standby", "org.quartz.threadPool.threadCount", "1"));
        a.route(route("master:orders:quartz:work?trigger.repeatInterval=20&trigger.repeatCount=-1", "a"))
                .start();
        await().until(() -> journal.has("a") && idleRoutes().isEmpty());
        b.route(underPolicy("b")).start();

        quartz.getScheduler().standby();

        assertThat(idleRoutes()).hasSize(1);
        await().until(() -> journal.has("b"));
    }

    private List<String> idleRoutes() {
        return electionOf(a.peek("orders")).report().idleRoutes();
    }

    @Test
    void resignsIfTheRouteIsSuspended() throws Exception {
        a.route(underPolicy("a")).start();
        await().until(() -> journal.has("a"));
        b.route(underPolicy("b")).start();

        a.context.getRouteController().suspendRoute("work");

        await().until(() -> journal.has("b"));
    }

    @Test
    void staysWhileOneRouteWorks() throws Exception {
        a.route(underPolicy("a"));
        a.route(route("master:orders:timer:other?delay=0&period=20", "other")).start();
        await().until(() -> journal.has("a") && journal.has("other"));
        b.route(underPolicy("b")).start();

        a.context.getRouteController().suspendRoute("work");

        await().during(Duration.ofSeconds(5)).until(() -> a.service.isLeader("orders"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"master", "policy"})
    @Tag("camel-contract")
    void aRouteThatDoesNotStartByItselfIsNotIdle(String kind) throws Exception {
        a.route(route("master:orders:timer:work?delay=0&period=20", "a"))
                .route(new RouteBuilder() {
                    @Override
                    public void configure() throws Exception {
                        if (kind.equals("master")) {
                            from("master:orders:timer:later").autoStartup(false).to("log:later");
                        } else {
                            from("timer:later")
                                    .autoStartup(false)
                                    .routePolicy(ClusteredRoutePolicy.forNamespace("orders"))
                                    .to("log:later");
                        }
                    }
                })
                .start();
        await().until(() -> journal.has("a"));

        assertThat(idleRoutes()).isEmpty();
    }

    @Test
    void aManualRouteDoesNotKeepAnIdleLeader() throws Exception {
        a.route(underPolicy("a"))
                .route(new RouteBuilder() {
                    @Override
                    public void configure() {
                        from("master:orders:timer:later").autoStartup(false).to("log:later");
                    }
                })
                .start();
        await().until(() -> journal.has("a"));
        b.route(underPolicy("b")).start();

        a.context.getRouteController().suspendRoute("work");

        assertThat(idleRoutes()).containsExactly("work");
        await().until(() -> journal.has("b"));
    }

    @Test
    void rejectsATooShortLimit() {
        assertThatThrownBy(() -> a.service.setResignWhenIdle(1_000))
                .hasMessageContaining("resignWhenIdle 1000")
                .hasMessageContaining("2000");
    }

    private RouteBuilder route(String uri, String who) {
        return new RouteBuilder() {
            @Override
            public void configure() {
                from(uri).process(journal.step(who));
            }
        };
    }
}
