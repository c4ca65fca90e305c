// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camelredlock.component.fixture.Mosquitto;
import io.camelredlock.component.fixture.TestMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The set-up of a test that runs a sample in {@link Company}: one member, whose beans store all lines of a body or
 * none.
 */
@Execution(ExecutionMode.CONCURRENT)
abstract class CompanyTrial {

    /** Each item is long enough for two batches of the poller's guide. */
    private static final int LINES = 200;

    static final String GOOD = item("good", false);

    /** The bad lines of both have the same places, in each batch. */
    static final List<String> BAD = List.of(item("first", true), item("second", true));

    final List<String> stored = new CopyOnWriteArrayList<>();
    GuideApplication application;
    TestMember member;

    @TempDir
    Path folder;

    @BeforeEach
    void createMember() throws Exception {
        application = new GuideApplication(folder);
        Files.createDirectories(application.inbox);
        member = application.member("nothing");
        Stream.of("importer", "work", "orders", "store")
                .forEach(bean -> GuideApplication.replaceBean(member, bean, this::store));
    }

    @AfterEach
    void stopApplication() {
        application.close();
    }

    private static String item(String name, boolean isBad) {
        return IntStream.range(0, LINES)
                .mapToObj(line -> name + line + (isBad && line % 100 == 1 ? "bad" : ""))
                .collect(Collectors.joining("\n"));
    }

    void store(Exchange exchange) {
        List<String> lines = Company.linesOf(exchange);
        if (lines.stream().anyMatch(line -> line.endsWith("bad"))) {
            throw new NumberFormatException("a bad line");
        }
        stored.addAll(lines);
    }

    /** Returns the sample with its handlers and routes, to which a test can add. */
    RouteBuilder configured(RouteBuilder sample, Company company) throws Exception {
        company.prepare(sample);
        sample.configureRoutes(member.context);
        return sample;
    }

    /** Starts the member with the sample, which gets its company before the step that sends to the URI. */
    void start(RouteBuilder sample, Company company, String uri) throws Exception {
        company.joins(configured(sample, company), uri, member);
        member.start();
    }

    /** Returns a broker that logs each packet, and which the samples of this member use. */
    Mosquitto startMosquitto() throws IOException {
        assumeTrue(Mosquitto.binary().isPresent(), "needs mosquitto");
        Mosquitto broker = new Mosquitto(folder, "log_type all");
        member.context.getPropertiesComponent().addInitialProperty("broker", broker.url());
        member.context.getRegistry().bind("paho-mqtt5", new Mqtt5Subscriber());
        member.context.getRegistry().bind("paho", new Mqtt3Subscriber());
        return broker;
    }

    void awaitMosquitto(String packet, int times) {
        await().untilAsserted(() -> assertThat(Files.readAllLines(folder.resolve("mosquitto.log")))
                .filteredOn(line -> line.contains(packet))
                .hasSize(times));
    }

    /** All files have one name. */
    Path deliver(String item) throws IOException {
        return Files.move(Files.writeString(folder.resolve("new"), item), application.inbox.resolve("a.csv"));
    }

    void deliverAndAwait(String item) throws IOException {
        Path file = deliver(item);
        await().until(() -> Files.notExists(file));
    }

    /** Returns the content of each file in the folders that the samples call "rejected". */
    List<String> rejected() {
        return Stream.of(application.rejected, application.inbox.resolve("rejected"))
                .flatMap(place -> Stream.ofNullable(place.toFile().listFiles()))
                .flatMap(Stream::of)
                .map(Assertions::contentOf)
                .toList();
    }

    void awaitStored(String item, Company company) {
        await().untilAsserted(() -> {
            assertThat(item.lines().filter(line -> !stored.contains(line)).count())
                    .as("missing lines")
                    .isZero();
            assertThat(company.hasCompletedOn(member))
                    .as("the global completion")
                    .isTrue();
        });
    }
}
