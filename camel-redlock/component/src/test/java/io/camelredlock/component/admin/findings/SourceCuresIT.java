// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.fixture.Mosquitto;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.manual.Mqtt5Subscriber;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.ShutdownRoute;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the cure of each finding about a consumer, on real servers. Where the harm is certain, it shows that too. */
@Tag("slow")
@Tag("lengthy")
final class SourceCuresIT extends CuredMembers {

    @RegisterExtension
    static final JmsBroker JMS = new JmsBroker();

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "noop=true",
                "move=done",
                "noop=true&idempotent=false&readLock=idempotent&idempotentRepository=#once"
                        + "&idempotentKey=${file:name}-${file:size}-${file:modified}"
            })
    void aNewLeaderImportsNoFileAgain(String options) throws Exception {
        boolean isCured = !options.equals("noop=true");
        drop("first");
        startBoth(r -> {
            r.bindToRegistry("once", new RedlockIdempotentRepository("inbox"));
            r.from("master:orders:file:" + folder + "/in?sortBy=file:name&synchronous=true&" + options)
                    .routeId("work")
                    .process(this::store);
        });
        assertFinding(isCured, "work:files-remembered-in-memory");
        awaitEntry("first");

        end("stop");
        drop("second");

        awaitEntry("second");
        assertThat(journal.count("first")).isEqualTo(isCured ? 1 : 2);
    }

    private void drop(String name) throws IOException {
        Path inbox = Files.createDirectories(folder.resolve("in"));
        Files.move(Files.writeString(folder.resolve(name), name), inbox.resolve(name));
    }

    @Test
    void masterInsideAKameletKeepsItsSourceOffFollowers() throws Exception {
        startBoth(r -> {
            r.getContext().addComponent("jms", JMS.transacted());
            r.routeTemplate("sacks").from("master:orders:jms:sacks").to("kamelet:sink");
            r.from("kamelet:sacks").process(journal.step(r.getContext().getName()));
        });
        assertThat(Findings.of(b.context)).isEmpty();

        ProducerTemplate send = b.context.createProducerTemplate();
        IntStream.range(0, 10).forEach(item -> send.sendBody("jms:sacks", "sack"));

        await().until(() -> journal.entries().size() == 10);
        assertThat(journal.entries()).containsOnly("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "stopConsumerFirst", "Defer"})
    void aStopStoresTheBatchOfASubscriber(String cure) throws Exception {
        assumeTrue(Mosquitto.binary().isPresent(), "Mosquitto is not installed");
        try (Mosquitto broker = new Mosquitto(folder)) {
            start(r -> {
                RouteDefinition route = r.from("master:orders:paho:readings?qos=1&brokerUrl=" + broker.url());
                if (cure.equals("Defer")) {
                    route.shutdownRoute(ShutdownRoute.Defer);
                } else if (!cure.equals("none")) {
                    route.routePolicy(TestRoutes.stopConsumerFirst());
                }
                route.routeId("work")
                        .convertBodyTo(String.class)
                        .aggregate(r.constant(1), AggregationStrategies.groupedBody())
                        .completionSize(10_000)
                        .forceCompletionOnStop()
                        .process(this::storeAll)
                        .end()
                        .process(exchange -> journal.write(
                                "received " + exchange.getMessage().getBody()));
            });
            assertThat(Findings.of(a.context).contains("work:unsuspendable-consumer"))
                    .isEqualTo(cure.equals("none"));
            awaitSubscription(broker, "received hello");
            for (int item = 0; item < 20; item++) {
                broker.publish("readings", "reading");
            }
            await().until(() -> journal.count("received reading") == 20);

            end("stop");

            assertThat(journal.count("reading")).isEqualTo(cure.equals("none") ? 0 : 20);
        }
    }

    @Test
    void aDurableMqttSessionKeepsWhatWaitsAndWhatComesBetweenTwoLeaders() throws Exception {
        assumeTrue(Mosquitto.binary().isPresent(), "Mosquitto is not installed");
        try (Mosquitto broker = new Mosquitto(folder)) {
            LambdaRouteBuilder routes = r -> {
                r.getContext().addComponent("paho-mqtt5", new Mqtt5Subscriber());
                r.from("master:orders:paho-mqtt5:readings?clientId=billing&cleanStart=false&manualAcksEnabled=true"
                                + "&qos=1&sessionExpiryInterval=86400&brokerUrl=" + broker.url())
                        .process(journal.workUntil(workMayEnd, "work"))
                        .process(this::store);
            };
            start(routes);
            assertThat(Findings.of(a.context)).isEmpty();
            awaitSubscription(broker, "work begins");
            publish(broker, 0, 25);

            endAmidWork("disable");
            publish(broker, 25, 50);
            b.route(TestRoutes.of(routes)).start();

            await().untilAsserted(() -> assertThat(journal.entries()).containsAll(numbers(50)));
            b.close();
        }
    }

    /** A broker keeps nothing for a client that has not subscribed yet. */
    private void awaitSubscription(Mosquitto broker, String entry) {
        await(entry).atMost(PATIENCE).until(() -> {
            broker.publish("readings", "hello");
            return journal.has(entry);
        });
    }

    private static void publish(Mosquitto broker, int from, int to) throws Exception {
        for (int item = from; item < to; item++) {
            broker.publish("readings", item);
        }
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).toList();
    }

    @Test
    void aTimerFiresAtTheStartOfEachTerm() throws Exception {
        startBoth(r -> r.from("master:orders:timer:once?repeatCount=1")
                .process(journal.step(r.getContext().getName())));
        assertThat(Findings.of(a.context)).isEmpty();
        awaitEntry("a");

        end("stop");

        awaitEntry("b");
    }

    @Test
    void oncePerTickRunsTheFirstFiringOfAnHourlyTrigger() throws Exception {
        start(r -> r.from("quartz:hourly?trigger.repeatInterval=3600000")
                .to("redlock:report?operation=oncePerTick")
                .process(journal.step("report")));

        assertThat(Findings.of(a.context)).isEmpty();
        awaitEntry("report");
    }

    /** The term ends in the middle of a poll. */
    @Test
    void kafkaRepeatsNoRecordOfACutPoll() throws Exception {
        try (KafkaBroker broker = new KafkaBroker(folder)) {
            broker.create(List.of("orders"));
            numbers(40).forEach(item -> broker.send("orders", item));
            startBoth(r -> r.from("master:orders:kafka:orders?groupId=billing&autoOffsetReset=earliest&brokers="
                            + broker.address + "&breakOnFirstError=true&" + KafkaBroker.COMMITS_ITSELF)
                    .filter(r.body().isEqualTo("20"))
                    .process(journal.workUntil(workMayEnd, "work"))
                    .end()
                    .process(this::store));
            assertThat(Findings.of(a.context)).isEmpty();

            endAmidWork("disable");
            awaitLead(b);
            broker.send("orders", "last");

            awaitEntry("last");
            assertThat(journal.entries())
                    .filteredOn(entry -> entry.matches("\\d+"))
                    .isEqualTo(numbers(40));
            b.close();
        }
    }
}
