// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.ShutdownRunningTask;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.AggregateDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.processor.aggregate.GroupedBodyAggregationStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** However a leadership ends in order, its {@code master:} routes finish their work as routes without it do. */
@Tag("slow")
final class MasterStopIT extends TwoMembers {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private static final List<String> ITEMS = List.of("1", "2", "3");

    /** The orderly ways to end a leadership. */
    enum Ending {
        STOP_CONTEXT,
        SUSPEND_CONTEXT,
        STOP_ROUTES,
        STOP_VIEW,
        DISABLE
    }

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void consumersFinishTheirTaskAndHandOver(Ending ending) throws Exception {
        writeFiles();
        consume(a, "a", this::workUntilClosed).start();
        sendMessages();
        await().until(() -> Stream.of("file", "batch", "jms").allMatch(route -> journal.has("a " + route + " begins")));
        consume(b, "b", exchange -> {}).start();

        end(ending);

        await().until(() -> journal.has("b file 3") && journal.has("b jms 3"));
        assertThat(entries(". file \\d")).containsExactly("a file 1", "b file 2", "b file 3");
        assertThat(entries(". batch \\d")).containsExactly("a batch 1", "a batch 2", "a batch 3");
        assertThat(entries(". jms \\d")).containsExactly("a jms 1", "b jms 2", "b jms 3");
        assertThat(journal.entries())
                .as("a finishes before b begins")
                .startsWith(entries("a .*").toArray(String[]::new));
    }

    @ParameterizedTest
    @EnumSource
    void aggregatorsDeliverUnderTheLeadership(Ending ending) throws Exception {
        a.route(TestRoutes.of(r -> {
                    deliver(collect(r, "forced").completionSize(100).forceCompletionOnStop());
                    deliver(collect(r, "awaited").completionTimeout(1_500).completeAllOnStop());
                }))
                .start();
        await().until(() -> journal.count("collects") == 6);

        end(ending);

        await().until(() -> a.peek("orders").fencingToken().isEmpty());
        assertThat(entries("delivers.*"))
                .containsExactlyInAnyOrder("delivers 3 forced, leading: true", "delivers 3 awaited, leading: true");
    }

    private AggregateDefinition collect(RouteBuilder routes, String id) {
        return routes.from("master:orders:timer:" + id + "?delay=0&period=10&repeatCount=3")
                .routeId(id)
                .setBody(routes.constant(id))
                .process(journal.step("collects"))
                .aggregate(routes.constant(id), new GroupedBodyAggregationStrategy());
    }

    private void deliver(AggregateDefinition aggregator) {
        aggregator.delay(200).syncDelayed().end().process(exchange -> {
            List<?> group = exchange.getMessage().getBody(List.class);
            journal.write("delivers " + group.size() + " " + group.get(0) + ", leading: "
                    + a.peek("orders").fencingToken().isPresent());
        });
    }

    private TestMember consume(TestMember member, String who, Processor work) throws Exception {
        member.context.addComponent("jms", BROKER.transacted());
        return member.route(TestRoutes.of(r -> {
            String options = "?initialDelay=0&delay=50&delete=true&sortBy=file:name";
            steps(
                    r.from("master:orders:file:" + folder.resolve("file") + options)
                            .routeId("file"),
                    who,
                    work);
            steps(
                    r.from("master:orders:file:" + folder.resolve("batch") + options)
                            .routeId("batch")
                            .shutdownRunningTask(ShutdownRunningTask.CompleteAllTasks),
                    who,
                    work);
            steps(r.from("master:orders:" + queue()).routeId("jms"), who, work);
        }));
    }

    private void steps(RouteDefinition route, String who, Processor work) {
        String name = who + " " + route.getRouteId();
        route.convertBodyTo(String.class)
                .process(journal.step(name + " begins"))
                .process(work)
                .process(exchange ->
                        journal.write(name + " " + exchange.getMessage().getBody()));
    }

    /** Makes sure that the leadership ends amid this exchange. */
    private void workUntilClosed(Exchange exchange) {
        String routeId = exchange.getUnitOfWork().getRoute().getRouteId();
        await().dontCatchUncaughtExceptions().until(() -> !a.consumes(routeId));
    }

    private String queue() {
        return "jms:" + folder.getFileName();
    }

    private void sendMessages() throws IOException {
        try (ProducerTemplate template = a.context.createProducerTemplate()) {
            ITEMS.forEach(item -> template.sendBody(queue(), item));
        }
    }

    private void writeFiles() throws IOException {
        for (String item : ITEMS) {
            Files.writeString(Files.createDirectories(folder.resolve("file")).resolve(item), item);
            Files.writeString(Files.createDirectories(folder.resolve("batch")).resolve(item), item);
        }
    }

    private void end(Ending ending) throws Exception {
        switch (ending) {
            case STOP_CONTEXT -> a.close();
            case SUSPEND_CONTEXT -> a.context.suspend();
            case STOP_ROUTES -> a.context.getRouteController().stopAllRoutes();
            case STOP_VIEW -> a.service.stopView("orders");
            case DISABLE -> a.peek("orders").setDisabled(true);
        }
    }

    private List<String> entries(String pattern) {
        return journal.entries().stream()
                .filter(entry -> entry.matches(pattern))
                .toList();
    }
}
