// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.FreePorts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.ServerWebSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Camel's WebSocket client stops the steps of its route, but never starts them. Its connection belongs to its endpoint.
 */
final class WebSocketIT extends LeavingLeader {

    private final int port = FreePorts.next();
    private final String server = "vertx-websocket:127.0.0.1:" + port + "/prices";
    private final String client = server + "?consumeAsClient=true";
    private final Vertx vertx = Vertx.vertx();
    private final List<ServerWebSocket> connections = new CopyOnWriteArrayList<>();
    private final AtomicInteger logins = new AtomicInteger();
    private volatile int loginsToRefuse;

    @AfterEach
    void stopServer() {
        workMayEnd.countDown();
        a.close();
        join(vertx.close());
    }

    @Tag("camel-contract")
    @Test
    void aClientWorksInItsSecondTerm() throws Exception {
        listen();
        start(r -> r.from("master:orders:" + client).process(this::save));
        awaitDelivery("first");

        leaveAndReturn();

        awaitDelivery("second");
    }

    /** Its consumer must not stop first: the endpoint would stay connected, and feed the route during the drain. */
    @Tag("camel-contract")
    @Test
    void aClientDisconnectsAtAChangeAlthoughItsWorkRuns() throws Exception {
        listen();
        a.route(TestRoutes.of(r -> r.from("direct:work").process(journal.workUntil(workMayEnd, "item"))));
        start(r -> r.from("master:orders:" + client).to("direct:work"));
        awaitDelivery("item begins");

        end("disable");

        await().until(() -> connections.get(0).isClosed());
        assertThat(journal.has("item waited in vain")).isFalse();
    }

    @Tag("slow")
    @Tag("lengthy")
    @Test
    void aClientWorksAfterRefusedLogins() throws Exception {
        loginsToRefuse = 2;
        listen();

        start(r -> r.from("master:orders:" + client).process(this::save));

        awaitDelivery("first");
    }

    @Tag("slow")
    @Tag("lengthy")
    @ParameterizedTest
    @ValueSource(strings = {"policy", "stopConsumerFirst", "stopRoute", "suspendRoute"})
    void aClientWorksAgainAfterOtherEnds(String how) throws Exception {
        listen();
        start(r -> {
            RouteDefinition route = r.from(how.equals("policy") ? client : "master:orders:" + client);
            switch (how) {
                case "policy" -> route.routePolicy(ClusteredRoutePolicy.forNamespace("orders"));
                case "stopConsumerFirst" -> route.routePolicy(TestRoutes.stopConsumerFirst());
                default -> {}
            }
            route.routeId("work").process(this::save);
        });
        awaitDelivery("first");

        switch (how) {
            case "stopRoute" -> {
                end(how);
                a.context.getRouteController().startRoute("work");
            }
            case "suspendRoute" -> {
                end(how);
                a.context.getRouteController().resumeRoute("work");
            }
            default -> leaveAndReturn();
        }

        awaitDelivery("second");
    }

    /** Camel leaves the endpoint of a stopped route running. */
    @Tag("slow")
    @Tag("lengthy")
    @Test
    void aFormerLeaderUnderAPolicyStaysConnectedButSavesNothing() throws Exception {
        listen();
        start(r -> r.from(client)
                .routeId("work")
                .routePolicy(ClusteredRoutePolicy.forNamespace("orders"))
                .process(this::save));
        awaitDelivery("first");

        end("disable");
        awaitEndOfLease();
        join(connections.get(0).writeTextMessage("late"));

        await().during(Duration.ofSeconds(1)).until(() -> !journal.has("late"));
        assertThat(connections.get(0).isClosed()).isFalse();
    }

    @Tag("slow")
    @Tag("lengthy")
    @Test
    void aServerWorksInItsSecondTerm() throws Exception {
        start(r -> r.from("master:orders:" + server)
                .routePolicy(TestRoutes.stopConsumerFirst())
                .process(this::save));
        awaitDeliveryToServer("first");

        leaveAndReturn();

        awaitDeliveryToServer("second");
    }

    /**
     * That is why the early stop leaves the endpoint running: a producer would open a new connection, which the server
     * does not know.
     */
    @Tag("slow")
    @Tag("lengthy")
    @ParameterizedTest
    @ValueSource(strings = {"to", "toD", "template"})
    void aReplyDuringTheDrainUsesTheConnectionOfItsRequest(String how) throws Exception {
        listen();
        ProducerTemplate template = a.context.createProducerTemplate();
        start(r -> {
            RouteDefinition route = r.from("master:orders:" + client)
                    .routeId("work")
                    .routePolicy(TestRoutes.stopConsumerFirst())
                    .process(journal.workUntil(workMayEnd, "item"));
            switch (how) {
                case "to" -> route.to(client);
                case "toD" -> route.setHeader("target", r.constant(client)).toD("${header.target}");
                default -> route.process(e -> template.sendBody(client, "reply"));
            }
        });
        awaitDelivery("item begins");

        end("disable");
        await().until(() -> !a.consumes("work"));
        assertThatItKeepsTheLease();
        workMayEnd.countDown();

        awaitEndOfLease();
        await().until(() -> journal.entries().toString().contains("reply on"));
        assertThat(journal.entries()).contains("reply on 1");
        await("no open connection").until(() -> connections.stream().allMatch(ServerWebSocket::isClosed));
    }

    private void save(Exchange exchange) {
        journal.write(exchange.getMessage().getBody(String.class));
    }

    private void leaveAndReturn() throws Exception {
        end("disable");
        awaitEndOfLease();
        a.peek("orders").setDisabled(false);
    }

    /** Starts a server that notes on which connection a reply arrives. */
    private void listen() {
        join(vertx.createHttpServer()
                .requestHandler(request -> {
                    if (logins.incrementAndGet() <= loginsToRefuse) {
                        request.response().setStatusCode(503).end();
                    } else {
                        request.toWebSocket().onSuccess(this::accept);
                    }
                })
                .listen(port, "127.0.0.1"));
    }

    private void accept(ServerWebSocket connection) {
        connections.add(connection);
        int number = connections.size();
        connection.textMessageHandler(reply -> journal.write("reply on " + number));
    }

    private void awaitDelivery(String text) {
        await(text).atMost(PATIENCE).until(() -> {
            connections.forEach(connection -> connection.writeTextMessage(text));
            return journal.has(text);
        });
    }

    private void awaitDeliveryToServer(String text) {
        await(text).atMost(PATIENCE).pollInterval(Duration.ofMillis(300)).until(() -> {
            vertx.createWebSocketClient()
                    .connect(port, "127.0.0.1", "/prices")
                    .onSuccess(socket -> socket.writeTextMessage(text));
            return journal.has(text);
        });
    }

    private static void join(Future<?> result) {
        assertThat(result.toCompletionStage()).succeedsWithin(PATIENCE);
    }
}
