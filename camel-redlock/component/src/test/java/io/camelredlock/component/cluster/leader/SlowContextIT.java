// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static io.camelredlock.component.Internals.viewsOf;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.fixture.BrokenComponent;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.component.internal.cluster.leader.NamespaceElection;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.camel.ServiceStatus;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.spi.CamelEvent;
import org.apache.camel.support.EventNotifierSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member leads neither while its context starts nor while it is suspended. */
@Tag("thorough")
final class SlowContextIT extends TwoMembers {

    /** Longer than a member needs to gain, and than it waits before it starts a consumer. */
    private static final Duration SLOW = Duration.ofMillis(2_500);

    private final ExecutorService starter = Executors.newSingleThreadExecutor();
    private final CountDownLatch release = new CountDownLatch(1);

    @AfterEach
    void endStart() {
        release.countDown();
        starter.shutdownNow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"master", "policy"})
    @Tag("slow")
    void worksAfterASlowStart(String kind) throws Exception {
        Future<?> start = startUntilRoutesHaveStarted(route(kind, "a"));

        await().during(SLOW).atMost(SLOW.plus(PATIENCE)).until(() -> !a.service.isLeader("orders"));
        assertThat(a.context.getStatus()).isEqualTo(ServiceStatus.Starting);
        assertThat(a.service.getNamespaces()).contains("orders");
        release.countDown();
        start.get();

        await().until(() -> journal.has("a"));
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // the start is blocked until the test ends
    void aMemberWhoseContextStillStartsLetsAnotherWork() throws Exception {
        startUntilRoutesHaveStarted(route("master", "a"));
        b.route(route("master", "b")).start();

        await().until(() -> journal.has("b"));
        RedlockClusterView starting = a.peek("orders");

        await().until(() -> TestMember.leaderOf(starting).equals(b.id()));
    }

    @Test
    void aMemberWhoseContextFailsToStartNeverLeads() throws Exception {
        a.context.addComponent("broken", new BrokenComponent());
        a.route(route("master", "a")).route(new RouteBuilder() {
            @Override
            public void configure() {
                from("broken:queue").startupOrder(2).to("log:never");
            }
        });

        assertThatThrownBy(a::start).isNotNull();

        await().during(SLOW)
                .atMost(SLOW.plus(PATIENCE))
                .until(() -> viewsOf(a.service).peek("orders").stream().noneMatch(NamespaceElection::isLeading));
    }

    @ParameterizedTest
    @ValueSource(strings = {"master", "policy"})
    void aSuspendedContextResignsUntilResumed(String kind) throws Exception {
        a.route(route(kind, "a")).start();
        await().until(() -> journal.has("a"));
        b.route(route(kind, "b")).start();

        a.context.suspend();
        await().until(() -> journal.has("b"));
        assertThat(a.service.isLeader("orders")).isFalse();
        a.context.resume();
        b.context.stop();
        long before = journal.count("a");

        await().until(() -> journal.count("a") > before);
    }

    @Test
    void aRouteThatIsStartedByHandWorks() throws Exception {
        a.route(new RouteBuilder() {
                    @Override
                    public void configure() {
                        from("master:orders:timer:work?delay=0&period=20")
                                .routeId("work")
                                .autoStartup(false)
                                .process(journal.step("a"));
                    }
                })
                .start();

        a.context.getRouteController().startRoute("work");

        await().until(() -> journal.has("a"));
    }

    @Test
    void aLateServiceCompetesAtOnce() throws Exception {
        a.context.start();
        a.addService();

        a.route(route("master", "a"));

        await().until(() -> journal.has("a"));
    }

    /** Starts the context, and blocks it after its routes and startup listeners. */
    private Future<?> startUntilRoutesHaveStarted(RouteBuilder route) throws Exception {
        CountDownLatch reached = new CountDownLatch(1);
        a.route(route);
        a.context.getManagementStrategy().addEventNotifier(new EventNotifierSupport() {
            @Override
            public void notify(CamelEvent event) throws Exception {
                if (event instanceof CamelEvent.CamelContextRoutesStartedEvent) {
                    reached.countDown();
                    release.await();
                }
            }
        });
        Future<?> start = starter.submit(a::start);
        reached.await();
        return start;
    }

    private RouteBuilder route(String kind, String who) {
        return kind.equals("master") ? ticking(who) : underPolicy(who);
    }
}
