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
import java.util.regex.Pattern;
import org.apache.camel.CamelContext;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Drills each row of src-docs/reference/sources.md as printed. {@code -Dsources.only=MQTT.*} picks rows by their first cell. */
@Tag("slow")
@Tag("scenario")
@Tag("sources")
@Execution(ExecutionMode.CONCURRENT) // four at a time, by the settings in the test jar of the component
final class SourcesIT {

    private static final Map<String, Server> SERVERS = Map.ofEntries(
            server("folder", FolderSource::new),
            server("FTP", FtpSource::new),
            server("SQL", TableSource::new),
            server("JMS queue", folder -> new JmsSource(folder, jms -> jms.createQueue("orders"))),
            server("JMS topic", folder -> new JmsSource(folder, jms -> jms.createTopic("readings"))),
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
    void theRouteDoesWhatItsRowSays(Row row, @TempDir Path folder) throws Exception {
        try (Source source = SERVERS.get(row.source()).start(folder)) {
            assertThat(row.tested()).startsWith(releaseOf(row.scheme())).endsWith(source.server());
            Application application = new Application(row, source);
            assertThat(application.findings()).map(RouteFinding::id).isEqualTo(row.acknowledged());

            Report report = application.drill().run();

            System.out.println(row + "\n" + report);
            // A row that admits a loss between two leaders admits none of running work.
            assertThat(application.cutOff()).as("items that were cut off").isEmpty();
            assertThat(report.count(Fault.MISSING, Event.NO_LEADER) > 0).isEqualTo(row.admitsLoss());
        }
    }

    @Test
    void aPlainDebeziumRouteIsSentToItsRow(@TempDir Path folder) throws Exception {
        Row advised = Row.all().stream().filter(Row::hasOneStep).findAny().orElseThrow();
        Row plain = new Row(advised.source(), "`" + advised.uri() + "`", "", "");

        try (Source source = SERVERS.get(plain.source()).start(folder)) {
            assertThat(new Application(plain, source).findings())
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
