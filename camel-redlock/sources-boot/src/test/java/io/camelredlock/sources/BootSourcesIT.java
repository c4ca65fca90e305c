// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Drills the rows of src-docs/reference/sources.md as printed, on Spring Boot. {@code -Dsources.only=MQTT.*} picks rows
 * by their first cell.
 */
@Tag("slow")
@Tag("scenario")
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class BootSourcesIT {

    private static final Map<String, String> POOL = Map.of("spring.artemis.pool.enabled", "true");

    static List<Row> rows() throws IOException {
        return Row.chosen(row -> true).stream()
                .filter(Row::isTestedOnSpringBoot)
                .toList();
    }

    static List<Row> jmsRows() throws IOException {
        return rows().stream().filter(row -> row.scheme().equals("jms")).toList();
    }

    static List<Row> rowsWithClientId() throws IOException {
        return jmsRows().stream().filter(row -> row.uri().contains("clientId=")).toList();
    }

    static List<Row> rowsWithoutClientId() throws IOException {
        return jmsRows().stream()
                .filter(row -> !row.uri().contains("clientId="))
                .toList();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("rows")
    void theRouteDoesWhatItsRowSays(Row row, @TempDir Path folder) throws Exception {
        try (Source source = Servers.start(row, folder)) {
            Rehearsal rehearsal = new Rehearsal(new SpringBoot(), row, source);
            rehearsal.verifyReleases();
            rehearsal.verify(row.source());
        }
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("rowsWithoutClientId")
    void theRouteDoesWhatItsRowSaysWithThePool(Row row, @TempDir Path folder) throws Exception {
        try (Source source = Servers.start(row, folder)) {
            new Rehearsal(new SpringBoot(), row, source, POOL).verify(row + " with the pool");
        }
    }

    /** Spring Boot then makes a transaction manager that does not include the broker. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("jmsRows")
    void theRouteDoesWhatItsRowSaysWithADatabase(Row row, @TempDir Path folder) throws Exception {
        try (Source source = Servers.start(row, folder);
                TableSource table = new TableSource(folder)) {
            Map<String, String> target = Map.of(SpringBoot.DATABASE, table.url(), "table", "orders");
            Rehearsal rehearsal = new Rehearsal(new SpringBoot(), row, source, target);

            rehearsal.verify(row + " with a database");

            assertThat(table.items()).containsAll(rehearsal.stored());
        }
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("rowsWithClientId")
    void withTheCacheTheRouteNeverSubscribes(Row row, @TempDir Path folder) throws Exception {
        try (Source source = Servers.start(row, folder)) {
            Rehearsal rehearsal = new Rehearsal(new SpringBoot(), row.without("On Spring Boot, set"), source);

            assertThatThrownBy(rehearsal.orderlyDrill()::run).hasMessageContaining("Nothing arrived");
            assertThat(rehearsal.stored()).isEmpty();
        }
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("rowsWithClientId")
    void withThePoolTheNextLeaderGetsNothing(Row row, @TempDir Path folder) throws Exception {
        try (Source source = Servers.start(row, folder)) {
            Rehearsal rehearsal = new Rehearsal(new SpringBoot(), row, source, POOL);

            assertThatThrownBy(rehearsal.orderlyDrill()::run)
                    .hasMessageContaining("OK no change:")
                    .hasMessageFindingMatch("new leader: [^\\n]*STANDSTILL");
        }
    }
}
