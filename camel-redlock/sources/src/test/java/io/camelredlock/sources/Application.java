// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.RouteFinding;
import io.camelredlock.manual.Mqtt3Subscriber;
import io.camelredlock.manual.Mqtt5Subscriber;
import io.camelredlock.testkit.FreePorts;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.LeaderChangeDrill.Member;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.support.processor.idempotent.MemoryIdempotentRepository;

/**
 * The application that a user builds from a row: members with default options, whose route checks each item and then stores it.
 *
 * @param begun hears of each item whose check begins in this JVM
 * @param stored hears of each item that any member stores
 */
record Application(Row row, Map<String, String> placeholders, IntConsumer begun, IntConsumer stored) {

    private static final Duration CHECK = Duration.ofMillis(150);

    /** A real target answers some time after it has the item. A fault in that time is what repeats an item. */
    private static final Duration ANSWER = Duration.ofMillis(100);

    private static final String STORED = "stored ";

    /** Runs the member that {@link #launch} describes. */
    public static void main(String[] arguments) throws Exception {
        Map<String, String> placeholders = Stream.of(arguments)
                .skip(2)
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        new Application(Row.of(arguments[0]), placeholders, item -> {}, item -> System.out.println(STORED + item))
                .start(arguments[1]);
        System.in.transferTo(OutputStream.nullOutputStream());
    }

    JvmProcess launch(String nodes) {
        Stream<String> pairs = placeholders.entrySet().stream().map(pair -> pair.getKey() + "=" + pair.getValue());
        return JvmProcess.of(Application.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m")
                .arguments(Stream.concat(Stream.of(row.source(), nodes), pairs).toArray(String[]::new))
                .onLine(line -> {
                    if (line.startsWith(STORED)) {
                        stored.accept(Integer.parseInt(line.substring(STORED.length())));
                    }
                })
                .start();
    }

    Member start(String nodes) throws Exception {
        Member member = newMember(nodes);
        member.camel().start();
        return member;
    }

    /** Asks a member that starts no route, as the manual's test does. */
    List<RouteFinding> findings() throws Exception {
        Member member = newMember("localhost:" + FreePorts.next());
        try (AutoCloseable application = member.application()) {
            member.camel().setAutoStartup(false);
            member.camel().start();
            return new RedlockAdmin(member.camel(), null, "a test").findings();
        }
    }

    private Member newMember(String nodes) throws Exception {
        CamelContext camel = new DefaultCamelContext();
        RedlockClusterService cluster = new RedlockClusterService();
        cluster.setNodes(nodes);
        cluster.setClusterId("shop");
        camel.addService(cluster);
        placeholders.forEach(camel.getPropertiesComponent()::addInitialProperty);
        AutoCloseable clients = Clients.addTo(camel, row.scheme());
        if (row.hasGuidesComponent()) {
            camel.addComponent(
                    row.scheme(), row.scheme().equals("paho") ? new Mqtt3Subscriber() : new Mqtt5Subscriber());
        }
        if (row.clearsRepository()) {
            camel.addRoutes(new ClearAtEachTerm());
        }
        RouteBuilder.addRoutes(camel, routes -> addRoute(camel, routes));
        return new Member(camel, () -> {
            try (clients) {
                camel.close();
            }
        });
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
        route.process(exchange -> step(exchange, begun, CHECK)).process(exchange -> step(exchange, stored, ANSWER));
    }

    private void step(Exchange exchange, IntConsumer listener, Duration length) throws InterruptedException {
        listener.accept(Clients.itemIn(exchange.getMessage(), row.scheme()));
        Thread.sleep(length.toMillis());
    }

    /** The cure of the finding {@code s3-keeps-objects-in-progress}. */
    private static final class ClearAtEachTerm extends RouteBuilder {

        @Override
        public void configure() {
            bindToRegistry("inProgress", MemoryIdempotentRepository.memoryIdempotentRepository(10000));
            from("redlock:orders").filter(body().isEqualTo("gained")).to("bean:inProgress?method=clear");
        }
    }
}
