// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.CamelRelease;
import io.camelredlock.component.internal.support.routes.FindingId;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.processor.OnCompletionProcessor;
import org.apache.camel.spi.ShutdownAware;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the table of cases. {@code FurtherFindingCasesIT} runs those whose component this module lacks. */
@Tag("thorough")
@Tag("camel-contract")
final class FindingCasesTest {

    private static final List<String> IDS =
            Stream.of(FindingId.values()).map(FindingId::toString).toList();

    static Stream<FindingCase> cases() {
        return FindingCases.all().stream()
                .filter(each -> !each.needsFurtherComponent() && existsOnThisCamel(each.id()));
    }

    private static boolean existsOnThisCamel(String id) {
        return switch (id) {
            case "parallel-completion" -> !ShutdownAware.class.isAssignableFrom(OnCompletionProcessor.class);
            default -> CamelRelease.RUNS_KAMELETS || !id.contains("kamelet");
        };
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theCureEndsTheFinding(FindingCase each, @TempDir Path folder) throws Exception {
        each.assertThatTheCureEndsIt(folder, camel -> {});
    }

    @Test
    void eachIdHasACase() {
        // A shared job name fails the start, so StartRefusalsTest has its case.
        assertThat(FindingCases.all())
                .map(FindingCase::id)
                .hasSameElementsAs(
                        IDS.stream().filter(id -> !id.equals("shared-job-name")).toList());
    }
}
