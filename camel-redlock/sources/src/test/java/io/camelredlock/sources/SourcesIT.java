// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RouteFinding;
import io.camelredlock.component.fixture.Mosquitto;
import io.camelredlock.testkit.LeaderChangeDrill.Event;
import io.camelredlock.testkit.LeaderChangeDrill.Fault;
import io.camelredlock.testkit.LeaderChangeDrill.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.camel.CamelContext;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Drills each row of src-docs/reference/sources.md as printed. {@code -Dsources.only=MQTT.*} picks rows by their first cell. */
@Tag("slow")
@Tag("scenario")
@Tag("sources")
@Execution(ExecutionMode.CONCURRENT)
final class SourcesIT {

    private static final Map<String, Server> SERVERS = Map.ofEntries(
            server("Folder", FolderSource::new),
            server("FTP", folder -> new FtpSource(folder, "ftp")),
            server("SFTP", folder -> new FtpSource(folder, "sftp")),
            server("S3", BucketSource::new),
            server("IMAP", MailSource::new),
            server("SQL", TableSource::new),
            server("JPA", TableSource::new),
            server("JMS queue", folder -> new JmsSource(folder, jms -> jms.createQueue("orders"))),
            server("JMS topic", folder -> new JmsSource(folder, jms -> jms.createTopic("readings"))),
            server("RabbitMQ", RabbitSource::new),
            server("Kafka", KafkaSource::new),
            server("MQTT 5", folder -> new MqttSource(new Mosquitto(folder))),
            server("MQTT 3", folder -> new MqttSource(new Mosquitto(folder))),
            server("WebSocket client", folder -> new WebSocketSource()),
            server("Netty client", folder -> new LineSource()),
            server("Debezium", folder -> new TableSource(folder, "wal_level=logical")));

    private interface Server {
        Source start(Path folder) throws Exception;
    }

    private static Map.Entry<String, Server> server(String row, Server server) {
        return Map.entry(row, server);
    }

    static List<Row> rows() throws IOException {
        String only = System.getProperty("sources.only", ".*");
        return Row.all().stream().filter(row -> row.source().matches(only)).toList();
    }

    @Test
    void eachSourceHasOneRow() throws IOException {
        assertThat(Row.all()).map(Row::source).containsExactlyInAnyOrderElementsOf(SERVERS.keySet());
    }

    @Test
    void theGuideHasTheSameOptionsForItsComponents() throws IOException {
        String guide = Files.readString(Path.of("../..", "src-docs/guides/subscriber.md"))
                .replaceAll("\"\\s+\\+ \"", "");

        assertThat(Row.all())
                .filteredOn(Row::hasGuidesComponent)
                .isNotEmpty()
                .allSatisfy(row -> assertThat(guide).containsPattern(Pattern.quote(row.uri()) + "[\"`]"));
    }

    @ParameterizedTest
    @MethodSource("rows")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void theRouteDoesWhatItsRowSays(Row row, @TempDir Path folder) throws Exception {
        Thread.currentThread().setName(row.source()); // tells the drills apart in the log
        try (Source source = SERVERS.get(row.source()).start(folder)) {
            assertThat(row.tested()).startsWith(releaseOf(row.scheme())).endsWith(source.server());
            Rehearsal rehearsal = new Rehearsal(row, source);
            assertThat(rehearsal.findings()).map(RouteFinding::id).isEqualTo(row.acknowledged());

            Report report = rehearsal.drill().run();

            System.out.println(row + "\n" + report);
            // A row that admits a loss between two leaders admits none of running work.
            assertThat(rehearsal.cutOff()).as("items that were cut off").isEmpty();
            assertThatAnAdmittedLossHappened(row, report, Event.NO_LEADER);
            assertThatAnAdmittedLossHappened(row, report, Event.CUT_OFF, Event.REDIS_AWAY, Event.REDIS_EMPTY);
            assertThatAnAdmittedLossHappened(row, report, Event.CRASH);
        }
    }

    /** Repeats are not demanded, because they depend on the moment of the fault. */
    private static void assertThatAnAdmittedLossHappened(Row row, Report report, Event... events) {
        if (row.admitted(Fault.MISSING, events[0]) > 0) {
            assertThat(events)
                    .as("events of %s", row)
                    .anyMatch(event -> report.count(Fault.MISSING, event) > 0, "loses items");
        }
    }

    @Test
    void aPlainDebeziumRouteIsSentToItsRow(@TempDir Path folder) throws Exception {
        Row plain = Row.of("Debezium").without("the policy|only the step below");

        try (Source source = SERVERS.get(plain.source()).start(folder)) {
            assertThat(new Rehearsal(plain, source).findings())
                    .singleElement()
                    .satisfies(found -> assertThat(found.cure()).contains("Debezium", "its row"));
        }
    }

    private static String releaseOf(String scheme) throws Exception {
        try (CamelContext camel = new DefaultCamelContext()) {
            return camel.getComponent(scheme, true, false)
                    .getClass()
                    .getPackage()
                    .getImplementationVersion();
        }
    }
}
