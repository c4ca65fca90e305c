// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static io.camelredlock.component.Internals.viewsOf;
import static io.camelredlock.component.cluster.leader.LeadershipIT.isFree;
import static io.camelredlock.component.fixture.TestMember.TTL;
import static io.camelredlock.component.fixture.TestMember.awaitLeader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code master:} routes of two members. */
final class MasterRouteIT extends TwoMembers {

    @Test
    void aRouteRunsOnOneMemberAndMovesWhenThatOneStops() throws Exception {
        a.route(ticking("a")).start();
        await().until(() -> journal.has("a"));
        b.route(ticking("b")).start();

        a.close();
        journal.clear();

        await().until(() -> journal.has("b"));
        assertThat(journal.has("a")).isFalse();
    }

    @Test
    void restartsDuringLeadershipChanges() throws Exception {
        a.route(ticking("a")).start();
        RedlockClusterView view = a.leading("orders");
        CompletableFuture<Void> stopsAndStarts = CompletableFuture.runAsync(() -> {
            for (int time = 0; time < 30; time++) {
                stopRoute(a);
                startRoute(a);
            }
        });

        for (boolean disabled = true; !stopsAndStarts.isDone(); disabled = !disabled) {
            view.setDisabled(disabled);
            await().pollDelay(Duration.ofMillis(20)).until(() -> true);
        }

        stopsAndStarts.join();
        view.setDisabled(false);
        await().until(() -> journal.has("a"));
    }

    @Test
    void aRestartSkipsRemovedRoutes() throws Exception {
        a.route(ticking("a")).start();
        await().until(() -> journal.has("a"));
        a.context.getRouteController().stopRoute("work");
        a.context.removeRoute("work");

        a.service.stop();
        a.service.start();
        b.route(ticking("b")).start();

        await().until(() -> journal.has("b"));
        assertThat(a.service.isLeader("orders")).isFalse();
    }

    @Tag("thorough")
    @Test
    void stopViewStopsTheConsumerBeforeReleasing(RedisNodes nodes) throws Exception {
        a.route(ticking("a")).start();
        await().until(() -> journal.has("a"));

        a.service.stopView("orders");
        await().until(() -> isFree(nodes, "orders"));
        journal.clear();
        b.route(ticking("b")).start();
        await().until(() -> journal.has("b"));
        assertThat(journal.has("a")).isFalse();

        a.service.startView("orders");
        b.close();
        await().until(() -> journal.has("a"));
    }

    @Test
    @Tag("slow")
    void noTickBeforeTheFirstGainAndNeverFromBothMembers(RedisNodes nodes) throws Exception {
        for (int run = 0; run < 5; run++) {
            String namespace = "run" + run;
            try (TestMember one = TestMember.of(nodes, "one")
                            .withShortTtl()
                            .route(timer(namespace, checked("one", namespace)));
                    TestMember two = TestMember.of(nodes, "two")
                            .withShortTtl()
                            .route(timer(namespace, checked("two", namespace)))) {
                CompletableFuture<Void> second = CompletableFuture.runAsync(() -> start(two));
                start(one);
                second.join();
                await().until(() -> journal.entries().size() >= 3);
                assertThat(journal.entries().stream().distinct()).hasSize(1);
            }
            journal.clear();
        }
    }

    @Test
    void aSecondRouteRunsOnlyOnTheLeader() throws Exception {
        a.route(ticking("a")).start();
        await().until(() -> journal.has("a"));
        b.route(ticking("b")).start();

        a.route(TestRoutes.master("orders", "second", journal.step("a2")));
        b.route(TestRoutes.master("orders", "second", journal.step("b2")));

        await().until(() -> journal.count("a2") > 3);
        assertThat(journal.has("b2")).isFalse();
    }

    @Tag("thorough")
    @Test
    void drainsBeforeReleasingWhenTheRouteStops(RedisNodes nodes) throws Exception {
        shortenTtl();
        a.route(timer("orders", journal.workUntil(workMayEnd, "a"))).start();
        await().until(() -> journal.has("a begins"));
        b.route(ticking("b")).start();

        CompletableFuture<Void> stop = CompletableFuture.runAsync(() -> stopRoute(a));
        await().until(() -> !a.consumes("work"));
        await().during(TTL.plusSeconds(1)).atMost(TTL.multipliedBy(3)).until(() -> !isFree(nodes, "orders"));
        workMayEnd.countDown();
        stop.join();

        await().until(() -> journal.has("b"));
        assertThat(journal.entries()).startsWith("a begins", "a ends", "b");
    }

    @Test
    void drainsBeforeReleasingWhenTheContextStops() throws Exception {
        shortenTtl();
        a.route(timer("orders", journal.workUntil(workMayEnd, "a"))).start();
        await().until(() -> journal.has("a begins"));
        b.route(ticking("b")).start();

        CompletableFuture<Void> stop = CompletableFuture.runAsync(a::close);
        await().during(TTL.plusSeconds(1)).atMost(TTL.multipliedBy(3)).until(() -> !journal.has("b"));
        workMayEnd.countDown();

        await().until(() -> journal.has("b"));
        stop.join();
        assertThat(journal.entries()).startsWith("a begins", "a ends", "b");
    }

    @Test
    void aRestartDuringTheDrainKeepsTheTerm() throws Exception {
        a.route(timer("orders", journal.workUntil(workMayEnd, "a"))).start();
        RedlockClusterView view = a.leading("orders");
        a.service.releaseView(view);
        long token = view.fencingToken().orElseThrow();
        await().until(() -> journal.has("a begins"));
        b.route(ticking("b")).start();

        a.service.stopView("orders");
        assertThat(view.getLocalMember().isLeader()).isFalse();
        a.service.startView("orders");

        awaitLeader(view);
        assertThat(view.fencingToken()).hasValue(token);
    }

    @Tag("thorough")
    @Test
    void aForcedStopLetsTheLeadershipExpire(RedisNodes nodes) throws Exception {
        shortenTtl();
        a.context.getShutdownStrategy().setTimeout(1);
        a.route(timer("orders", journal.workUntil(workMayEnd, "a"))).start();
        await().until(() -> journal.has("a begins"));

        a.close();

        assertThat(isFree(nodes, "orders")).isFalse();
        await().until(() -> isFree(nodes, "orders"));
        assertThat(journal.has("a ends")).isFalse();
    }

    @Test
    @Tag("slow")
    void aRemovedBusyRouteLetsTheLeadershipExpire(RedisNodes nodes) throws Exception {
        shortenTtl();
        a.route(timer("orders", journal.workUntil(workMayEnd, "a"))).start();
        await().until(() -> journal.has("a begins"));

        a.context.getRouteController().stopRoute("work", 1, TimeUnit.SECONDS);
        a.context.removeRoute("work");

        await().during(TTL.dividedBy(3)).until(() -> !isFree(nodes, "orders"));
        await().until(() -> isFree(nodes, "orders"));
        assertThat(journal.has("a ends")).isFalse();
    }

    @Test
    void startsNoConsumerAfterTheLoss() throws Exception {
        a.context.getExecutorServiceManager().setThreadNamePattern("late #name#");
        a.route(timer("orders", checked("a", "orders"))).start();
        RedlockClusterView view = a.leading("orders");

        await().until(MasterRouteIT::isStartScheduled); // counted from the notification of the route
        a.context.getShutdownStrategy().setTimeUnit(TimeUnit.MILLISECONDS); // too short to wait for the consumer
        view.setDisabled(true); // within the second that a new leader waits before it starts the consumer
        await().until(() -> view.fencingToken().isEmpty() && !isStartScheduled());

        a.context.getShutdownStrategy().setTimeUnit(TimeUnit.SECONDS);
        assertThat(journal.entries()).doesNotContain("a without leading");
    }

    /** The thread that starts the consumer waits without a time-out unless a start is scheduled. */
    private static boolean isStartScheduled() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(one -> one.getName().equals("late Leadership") && one.getState() != Thread.State.WAITING);
    }

    private static RouteBuilder timer(String namespace, Processor step) {
        return TestRoutes.master(namespace, "work", step);
    }

    /** Records each tick, and marks the ticks of a follower. */
    private Processor checked(String who, String namespace) {
        return exchange -> {
            RedlockClusterService service = exchange.getContext().hasService(RedlockClusterService.class);
            boolean holds = viewsOf(service)
                    .peek(namespace)
                    .orElseThrow()
                    .fencingToken()
                    .isPresent();
            journal.write(holds ? who : who + " without leading");
        };
    }

    private static void start(TestMember member) {
        try {
            member.start();
        } catch (Exception failed) {
            throw new AssertionError("the member did not start", failed);
        }
    }

    private static void stopRoute(TestMember member) {
        try {
            member.context.getRouteController().stopRoute("work");
        } catch (Exception failed) {
            throw new AssertionError("the route did not stop", failed);
        }
    }

    private static void startRoute(TestMember member) {
        try {
            member.context.getRouteController().startRoute("work");
        } catch (Exception failed) {
            throw new AssertionError("the route did not start", failed);
        }
    }
}
