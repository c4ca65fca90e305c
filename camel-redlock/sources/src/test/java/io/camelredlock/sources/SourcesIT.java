// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Drills rows of src-docs/reference/sources.md as printed, on plain Camel: Kafka, JMS, and those that {@code
 * BootSourcesIT} leaves out. {@code -Dsources.only=MQTT.*} picks other rows by their first cell.
 */
@Tag("slow")
@Tag("scenario")
@Execution(ExecutionMode.CONCURRENT)
final class SourcesIT {

    static List<Row> rows() throws IOException {
        return Row.chosen(row -> !row.isTestedOnSpringBoot() || row.scheme().matches("kafka|jms"));
    }

    @Test
    void eachSourceHasOneRow() throws IOException {
        assertThat(Row.all()).map(Row::source).containsExactlyInAnyOrderElementsOf(Servers.rows());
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
        try (Source source = Servers.start(row, folder)) {
            Rehearsal rehearsal = new Rehearsal(new PlainCamel(), row, source);
            if (!row.isTestedOnSpringBoot()) {
                rehearsal.verifyReleases();
            }
            rehearsal.verify(row.source());
        }
    }

    @Test
    void aPlainDebeziumRouteIsSentToItsRow(@TempDir Path folder) throws Exception {
        Row plain = Row.of("Debezium").without("only the step below");

        try (Source source = Servers.start(plain, folder)) {
            assertThat(new Rehearsal(new PlainCamel(), plain, source).findings())
                    .singleElement()
                    .satisfies(found -> assertThat(found.cure()).contains("Debezium", "its row"));
        }
    }
}
