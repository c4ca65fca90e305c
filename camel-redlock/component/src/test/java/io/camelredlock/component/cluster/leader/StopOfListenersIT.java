// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.Endpoint;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.util.function.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stopping leader tells the application's listeners and routes, and keeps its lease until they have returned. */
@Tag("slow")
@Tag("matrix")
@Tag("camel-contract")
final class StopOfListenersIT extends TwoMembers {

    private final CountDownLatch listenerMayEnd = new CountDownLatch(1);

    @BeforeEach
    void letNoTimeoutEndTheStop() {
        a.context.getShutdownStrategy().setTimeout(PATIENCE.multipliedBy(2).toSeconds());
    }

    @AfterEach
    void endListener() {
        listenerMayEnd.countDown();
    }

    @Test
    void aListenerHearsAfterTheDrainAndDelaysOnlyItsOwnNamespace() throws Exception {
        a.route(TestRoutes.master("orders", "orders", journal.workUntil(workMayEnd, "work")))
                .route(TestRoutes.master("bills", "bills", journal.step("bill")))
                .start();
        RedlockClusterView orders = onLoss("orders", listenerMayEnd::await);
        awaitEntry("work begins");
        awaitEntry("bill");
        RedlockClusterView nextOrders = b.start().view("orders");
        RedlockClusterView nextBills = b.view("bills");

        CompletableFuture<Void> stop = stopA();
        await().until(() -> nextBills.getLocalMember().isLeader());
        workMayEnd.countDown();
        awaitEntry("listener begins");
        assertThatItKeeps(orders, stop);
        listenerMayEnd.countDown();

        assertThat(stop).succeedsWithin(PATIENCE);
        await().until(() -> nextOrders.getLocalMember().isLeader());
        assertThat(journal.entries()).containsSubsequence("work ends", "listener begins", "listener ends");
    }

    @Test
    void aSlowListenerDelaysNoOtherHandOver() throws Exception {
        a.start().leading("bills");
        RedlockClusterView orders = onLoss("orders", listenerMayEnd::await);
        RedlockClusterView nextBills = b.start().view("bills");

        CompletableFuture<Void> stop = stopA();

        await().until(() -> nextBills.getLocalMember().isLeader());
        assertThatItKeeps(orders, stop);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stopRoute", "stop", "send"})
    void theStopDoesNotWaitForAListenerThatItBlocks(String call) throws Exception {
        RouteBuilder.addRoutes(
                a.context, routes -> routes.from("direct:work").routeId("work").log("work"));
        a.start();
        // The stop can miss an endpoint that Camel is just registering.
        // See src-docs/internals/known-faults.md#a-send-delays-a-stop.
        Endpoint work = a.context.getEndpoint("direct:work?timeout=3600000");
        onLoss("orders", () -> {
            switch (call) {
                case "stopRoute" -> a.context.getRouteController().stopRoute("work");
                case "stop" -> a.context.stop();
                default -> a.context.createProducerTemplate().sendBody(work, "lost");
            }
        });

        assertThat(stopA()).succeedsWithin(PATIENCE);

        awaitEntry("listener ends");
    }

    @Test
    void aRouteHearsWhileItsTargetsRunAndMayStopAnotherRoute() throws Exception {
        RouteBuilder.addRoutes(a.context, routes -> {
            routes.from("direct:work").routeId("work").log("work");
            routes.from("redlock:orders").to("direct:event");
            routes.from("direct:event")
                    .process(exchange -> journal.write(exchange.getMessage().getBody(String.class)))
                    .filter(routes.body().isEqualTo("lost"))
                    .process(journal.workUntil(workMayEnd, "route"))
                    .process(exchange -> a.context.getRouteController().stopRoute("work"))
                    .process(journal.step("route has stopped the other"));
        });
        RedlockClusterView orders = a.route(ticking("a")).start().view("orders");
        awaitEntry("gained");
        awaitEntry("a");

        CompletableFuture<Void> stop = stopA();
        awaitEntry("route begins");
        assertThatItKeeps(orders, stop);
        workMayEnd.countDown();

        assertThat(stop).succeedsWithin(PATIENCE);
        assertThat(journal.entries()).containsOnlyOnce("lost", "route has stopped the other");
    }

    @Test
    void anEarlierEventThatWorksUntilCamelStopsDoesNotHoldTheStopUp() throws Exception {
        shortenTtl();
        RouteBuilder.addRoutes(
                a.context,
                routes -> routes.from("redlock:orders")
                        .filter(routes.body().isEqualTo("gained"))
                        .process(journal.step("route begins"))
                        .process(exchange ->
                                await().atMost(PATIENCE.multipliedBy(2)).until(a.context::isStopping)));
        a.start().leading("orders");
        awaitEntry("route begins");

        assertThat(stopA()).succeedsWithin(PATIENCE);
    }

    @Test
    void aFollowerHearsNothing() throws Exception {
        b.start().leading("orders");
        RedlockClusterView view = a.start().view("orders");
        await().until(() -> view.getLeader().isPresent() && view.getMembers().size() == 2);
        view.addEventListener(journal.leadership());
        journal.clear();

        a.close();

        assertThat(journal.entries()).isEmpty();
    }

    /** Returns when the listener has heard of the gain. */
    private RedlockClusterView onLoss(String namespace, ThrowingRunnable<Exception> action) throws Exception {
        RedlockClusterView view = a.view(namespace);
        AtomicBoolean leads = new AtomicBoolean();
        view.addEventListener((CamelClusterEventListener.Leadership) (same, leader) -> {
            if (leads.getAndSet(leader != null && leader.isLocal()) && !leads.get()) {
                journal.write("listener begins");
                try {
                    action.run();
                } catch (Exception failure) {
                    journal.write(failure.toString());
                }
                journal.write("listener ends");
            }
        });
        await().untilTrue(leads);
        return view;
    }

    private static void assertThatItKeeps(RedlockClusterView view, CompletableFuture<Void> stop) {
        await().during(Duration.ofMillis(300)).until(() -> view.fencingToken().isPresent() && !stop.isDone());
    }

    private CompletableFuture<Void> stopA() {
        return CompletableFuture.runAsync(a::close, task -> new Thread(task).start());
    }

    private void awaitEntry(String entry) {
        await(entry).atMost(PATIENCE).until(() -> journal.has(entry));
    }
}
