// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static io.camelredlock.component.cluster.leader.LeadershipIT.isFree;
import static io.camelredlock.component.fixture.TestMember.TTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.testkit.RedisNodes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.cluster.ClusteredRouteController;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Routes with a ClusteredRoutePolicy or under a ClusteredRouteController, on two members. */
@Tag("camel-contract")
@Tag("slow")
final class ClusteredRoutesIT extends TwoMembers {

    @Test
    void aPolicyRouteFollowsTheLeadership() throws Exception {
        a.route(underPolicy("a")).start();
        await().until(() -> journal.has("a"));
        b.route(underPolicy("b")).start();

        disable(a, true);
        await().until(() -> journal.has("b"));
        journal.clear();
        await().until(() -> journal.has("b"));
        assertThat(journal.has("a")).isFalse();

        disable(a, false);
        disable(b, true);
        await().until(() -> journal.has("a"));
    }

    @Test
    void keepsLeadershipUntilThePolicyRouteStops() throws Exception {
        shortenTtl();
        a.route(TestRoutes.clustered(journal.workUntil(workMayEnd, "a"))).start();
        await().until(() -> journal.has("a begins"));
        b.route(underPolicy("b")).start();

        disable(a, true);
        await().during(TTL.plusSeconds(1)).atMost(TTL.multipliedBy(3)).until(() -> !journal.has("b"));
        workMayEnd.countDown();

        await().until(() -> journal.has("b"));
        assertThat(journal.entries()).startsWith("a begins", "a ends", "b");
    }

    @Test
    void aLeaderStartsAnAddedRoute() throws Exception {
        a.start();
        a.leading("orders");

        a.route(underPolicy("a"));

        await().until(() -> journal.has("a"));
    }

    @Test
    void controlledRoutesFollowTheLeadership() throws Exception {
        a.context.setRouteController(controller(a));
        a.route(timer(journal.step("a"))).start();
        await().until(() -> journal.has("a"));
        b.context.setRouteController(controller(b));
        b.route(timer(journal.step("b"))).start();

        a.close();
        journal.clear();

        await().until(() -> journal.has("b"));
        assertThat(journal.has("a")).isFalse();
    }

    @Test
    void keepsLeadershipWhenTheControllerStopsFirst() throws Exception {
        shortenTtl();
        a.context.setRouteController(controller(a));
        a.route(timer(journal.workUntil(workMayEnd, "a"))).start();
        await().until(() -> journal.has("a begins"));
        b.context.setRouteController(controller(b));
        b.route(timer(journal.step("b"))).start();

        CompletableFuture<Void> stop = CompletableFuture.runAsync(a::close);
        await().during(TTL.plusSeconds(1)).atMost(TTL.multipliedBy(3)).until(() -> !journal.has("b"));
        workMayEnd.countDown();

        await().until(() -> journal.has("b"));
        stop.join();
        assertThat(journal.entries()).startsWith("a begins", "a ends", "b");
    }

    @Test
    void aServiceThatNobodyStartedStartsItself() throws Exception {
        a.context.getRouteController().supervising().setInitialDelay(0);
        a.route(underPolicy("a")).start();

        await().until(() -> a.service.isLeader("orders"));
        await().until(() -> journal.has("a"));
    }

    @Test
    void stopsWhileTheLeadershipFlaps(RedisNodes nodes) throws Exception {
        shortenTtl();
        a.route(underPolicy("a")).start();
        await().until(() -> journal.has("a"));
        Executor threads = task -> new Thread(task).start(); // the common pool may have only one
        CompletableFuture<Void> flapping = CompletableFuture.runAsync(
                () -> {
                    while (a.context.isStarted()) {
                        nodes.forEach(node -> node.keys("*orders").forEach(key -> node.ask(jedis -> jedis.del(key))));
                    }
                },
                threads);

        CompletableFuture<Void> stop = CompletableFuture.runAsync(a::close, threads);

        await().until(stop::isDone);
        flapping.join();
        await().until(() -> isFree(nodes, "orders"));
    }

    private static void disable(TestMember member, boolean disabled) {
        member.peek("orders").setDisabled(disabled);
    }

    private static ClusteredRouteController controller(TestMember member) throws Exception {
        ClusteredRouteController controller = new ClusteredRouteController();
        controller.setNamespace("orders");
        controller.setClusterService(member.service);
        member.addService();
        return controller;
    }

    private static RouteBuilder timer(Processor step) {
        return new RouteBuilder() {
            @Override
            public void configure() {
                from("timer:work?delay=0&period=20").process(step);
            }
        };
    }
}
