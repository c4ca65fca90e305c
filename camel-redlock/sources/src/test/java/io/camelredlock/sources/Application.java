// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Component;
import org.apache.camel.Exchange;
import org.apache.camel.Message;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.support.processor.idempotent.MemoryIdempotentRepository;

/**
 * The application that a user builds from a row: members with default options, whose route checks each item and then
 * stores it.
 *
 * @param properties has the values of the placeholders. If it has a {@code table}, the route also writes each item
 *     there
 * @param begun hears of each item whose check begins in this JVM
 * @param stored hears of each item that any member stores
 */
record Application(Platform platform, Row row, Map<String, String> properties, IntConsumer begun, IntConsumer stored) {

    private static final Duration CHECK = Duration.ofMillis(150);

    /** A real target answers some time after it has the item. A fault in that time is what repeats an item. */
    private static final Duration ANSWER = Duration.ofMillis(100);

    private static final String STORED = "stored ";
    private static final String STARTED = "started";

    /** If the JVMs of all drills started at once, some would take longer than the drill waits. */
    private static final Semaphore CORES = new Semaphore(Runtime.getRuntime().availableProcessors(), true);

    /** Runs the member that {@link #launch} describes. */
    public static void main(String[] arguments) throws Exception {
        Platform platform = Class.forName(arguments[0])
                .asSubclass(Platform.class)
                .getDeclaredConstructor()
                .newInstance();
        Map<String, String> properties = Stream.of(arguments)
                .skip(3)
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        IntConsumer print = item -> System.out.println(STORED + item);
        new Application(platform, Row.of(arguments[1]), properties, item -> {}, print).start(arguments[2]);
        System.out.println(STARTED);
        System.in.transferTo(OutputStream.nullOutputStream());
    }

    JvmProcess launch(String nodes) throws InterruptedException {
        CORES.acquire();
        try {
            AtomicBoolean started = new AtomicBoolean();
            JvmProcess member = launch(nodes, started);
            await("the start of " + member)
                    .atMost(PATIENCE.multipliedBy(3))
                    .dontCatchUncaughtExceptions()
                    .until(() -> started.get() || !member.isAlive());
            return member;
        } finally {
            CORES.release();
        }
    }

    private JvmProcess launch(String nodes, AtomicBoolean started) {
        Stream<String> names = Stream.of(platform.getClass().getName(), row.source(), nodes);
        Stream<String> pairs = properties.entrySet().stream().map(pair -> pair.getKey() + "=" + pair.getValue());
        return JvmProcess.of(Application.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m")
                .arguments(Stream.concat(names, pairs).toArray(String[]::new))
                .onLine(line -> {
                    if (line.startsWith(STORED)) {
                        stored.accept(Integer.parseInt(line.substring(STORED.length())));
                    } else if (line.equals(STARTED)) {
                        started.set(true);
                    }
                })
                .start();
    }

    Member start(String nodes) throws Exception {
        return platform.start(this, nodes, true);
    }

    /** Asks a member that starts no route, as the manual's test does. */
    List<RouteFinding> findings() throws Exception {
        Member member = platform.start(this, "localhost:" + FreePorts.next(), false);
        try (AutoCloseable application = member.application()) {
            return new RedlockAdmin(member.camel(), null, "a test").findings();
        }
    }

    Optional<Component> guidesComponent() {
        if (!row.hasGuidesComponent()) {
            return Optional.empty();
        }
        return Optional.of(row.scheme().equals("paho") ? new Mqtt3Subscriber() : new Mqtt5Subscriber());
    }

    RouteBuilder routes() {
        return new RouteBuilder() {
            @Override
            public void configure() {
                if (row.clearsRepository()) {
                    bindToRegistry("inProgress", MemoryIdempotentRepository.memoryIdempotentRepository(10000));
                    from("redlock:orders").filter(body().isEqualTo("gained")).to("bean:inProgress?method=clear");
                }
                addRoute(getContext(), this);
            }
        };
    }

    private void addRoute(CamelContext camel, RouteBuilder routes) {
        RouteDefinition route = routes.from("master:orders:" + row.uri()).routeId(row.source());
        if (row.hasOneStep()) {
            ProducerTemplate template = camel.createProducerTemplate();
            route.process(change -> {
                Runnable work = () -> template.send("direct:work", change);
                CompletableFuture.runAsync(work, Thread::startVirtualThread).join(); // ignores the interrupt
            });
            route = routes.from("direct:work");
        } else if (row.callsWork()) {
            route.to("direct:work");
            route = routes.from("direct:work");
        }
        route.process(exchange -> step(exchange, begun, CHECK));
        if (properties.containsKey("table")) {
            route.to("direct:write");
            routes.from("direct:write")
                    .transacted()
                    .to("sql:insert into {{table}} values (cast(# as int)) on conflict do nothing");
        }
        route.process(exchange -> step(exchange, stored, ANSWER));
    }

    private void step(Exchange exchange, IntConsumer listener, Duration length) throws InterruptedException {
        listener.accept(itemIn(exchange.getMessage()));
        Thread.sleep(length.toMillis());
    }

    private int itemIn(Message message) {
        return switch (row.scheme()) {
            case "sql", "debezium-postgres" ->
                (Integer) message.getBody(Map.class).get("id");
            case "jpa" -> message.getBody(Purchase.class).id;
            default -> Integer.parseInt(message.getBody(String.class).strip());
        };
    }
}
