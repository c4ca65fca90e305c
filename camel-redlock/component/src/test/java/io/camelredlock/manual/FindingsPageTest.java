// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.internal.support.routes.FindingId;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps the page of findings and the code in step. */
@Tag("lint")
final class FindingsPageTest {

    private static final List<String> IDS =
            Stream.of(FindingId.values()).map(FindingId::toString).toList();

    /** Ids with the same harm share a row. */
    @Test
    void eachIdHasOneAnchorInARowWithItsHarm() {
        assertThat(ManualPage.of("src-docs/reference/findings.md")
                        .find("<a id=\"([\\w-]+)\"></a>`\\1`(?=.* \\| \\S.+ \\|\\n)"))
                .containsExactlyInAnyOrderElementsOf(IDS);
    }

    @Test
    void someCheckReportsEachId() {
        String sources = Repository.files("camel-redlock/component/src/main/java/**/internal/*/*/*.java")
                .map(Repository::read)
                .collect(Collectors.joining());

        assertThat(FindingId.values()).allMatch(id -> sources.contains("FindingId." + id.name()));
    }
}
