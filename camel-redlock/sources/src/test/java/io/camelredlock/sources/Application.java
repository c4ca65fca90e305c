// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.RouteFinding;
import io.camelredlock.manual.Mqtt3Subscriber;
import io.camelredlock.manual.Mqtt5Subscriber;
import io.camelredlock.testkit.FreePorts;
import io.camelredlock.testkit.LeaderChangeDrill;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.model.RouteDefinition;

/** What a user builds from a row: members with default options, whose route works on each item in two steps. */
final class Application {

    private static final Duration INTERVAL = Duration.ofMillis(100);

    /** The two steps fill most of the time between two items, so that most changes of leader meet running work. */
    private static final Duration STEP = Duration.ofMillis(35);

    /** Enough for a login on a busy machine, but less than the 45 s after which Kafka or Camel gives up on a consumer. */
    private static final Duration LONG_PATIENCE = Duration.ofSeconds(30);

    private static final int USUAL_BACKLOG = 10;
    private static final Duration BRAKE_PER_ITEM = Duration.ofMillis(25);

    private final Row row;
    private final Source source;
    private final Queue<Integer> begun = new ConcurrentLinkedQueue<>();
    private final Queue<Integer> stored = new ConcurrentLinkedQueue<>();

    Application(Row row, Source source) {
        this.row = row;
        this.source = source;
    }

    LeaderChangeDrill drill() {
        LeaderChangeDrill drill = new LeaderChangeDrill(this::startMember, this::send, () -> List.copyOf(stored));
        if (!row.admitsLoss()) { // each loss costs the whole patience
            drill.patience(LONG_PATIENCE);
        }
        return row.tolerateIn(drill).interval(INTERVAL);
    }

    /** Returns the items whose work began and never ended. */
    Collection<Integer> cutOff() {
        return begun.stream().filter(item -> !stored.contains(item)).toList();
    }

    /** Slows down for a route that falls behind. Each event waits for the backlog, which on a busy machine would grow without end. */
    private void send(int item) throws Exception {
        int backlog = item - stored.stream().max(Integer::compare).orElse(0);
        Thread.sleep(Math.max(0, backlog - USUAL_BACKLOG) * BRAKE_PER_ITEM.toMillis());
        source.send(item);
    }

    /** Asks a member that starts no route, as the manual's test does. */
    List<RouteFinding> findings() throws Exception {
        try (CamelContext camel = newMember("localhost:" + FreePorts.next())) {
            camel.setAutoStartup(false);
            camel.start();
            return new RedlockAdmin(camel, null, "a test").findings();
        }
    }

    private LeaderChangeDrill.Member startMember(String nodes) throws Exception {
        CamelContext camel = newMember(nodes);
        camel.start();
        return new LeaderChangeDrill.Member(camel);
    }

    private CamelContext newMember(String nodes) throws Exception {
        CamelContext camel = new DefaultCamelContext();
        RedlockClusterService cluster = new RedlockClusterService();
        cluster.setNodes(nodes);
        camel.addService(cluster);
        source.placeholders().forEach(camel.getPropertiesComponent()::addInitialProperty);
        source.equip(camel);
        if (row.hasGuidesComponent()) {
            camel.addComponent(
                    row.scheme(), row.scheme().equals("paho") ? new Mqtt3Subscriber() : new Mqtt5Subscriber());
        }
        RouteBuilder.addRoutes(camel, routes -> addRoute(camel, routes));
        return camel;
    }

    private void addRoute(CamelContext camel, RouteBuilder routes) {
        RouteDefinition route = routes.from("master:orders:" + row.uri()).routeId(row.source());
        if (row.hasPolicy()) {
            RedlockLeadershipPolicy policy = new RedlockLeadershipPolicy();
            policy.setStopConsumerFirst(row.stopsConsumerFirst());
            route.routePolicy(policy);
        }
        if (row.hasOneStep()) {
            ProducerTemplate template = camel.createProducerTemplate();
            route.process(change -> {
                Runnable work = () -> template.send("direct:work", change);
                CompletableFuture.runAsync(work).join(); // ignores the interrupt
            });
            route = routes.from("direct:work");
        } else if (row.callsWork()) {
            route.to("direct:work");
            route = routes.from("direct:work");
        }
        route.process(this::begin).process(this::store);
    }

    private void begin(Exchange exchange) throws InterruptedException {
        begun.add(source.itemIn(exchange.getMessage()));
        Thread.sleep(STEP.toMillis());
    }

    private void store(Exchange exchange) throws InterruptedException {
        Thread.sleep(STEP.toMillis());
        stored.add(source.itemIn(exchange.getMessage()));
    }
}
