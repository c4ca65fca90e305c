// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static io.camelredlock.core.harness.EarlierRelease.PREVIOUS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The options, defaults, headers and ids of findings in the previous release's manual still exist, unless the changelog
 * names them. Today's pages change together with the code, so no other test would notice a new name.
 */
@Tag("lint")
final class PreviousManualTest {

    private static final Pattern TABLE = Pattern.compile(
            "(?m)^(?:// generated: (\\S+)\\n\\|===\\n)?\\| (?:option|name \\| type)(.*)\\n.*\\n((?:\\| .*\\n)+)");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([^`]+)` \\|([^|]*)");
    private static final Pattern FINDING = Pattern.compile("(?m)(?:^### |</a>)`([a-z-]+)`");

    /** The value is a default, the type of a header, or empty. */
    private record Entry(String table, String name, String value) {}

    @Test
    void theChangelogNamesAllThatIsGone() {
        List<Entry> before = PREVIOUS.files("src-docs", "camel-redlock/component/src/main/docs")
                .filter(page -> page.matches(".*\\.(md|adoc)") && !page.contains("/internals/"))
                .flatMap(page -> entriesOf(PREVIOUS.read(page)))
                .toList();
        List<Entry> today =
                ManualPage.all().flatMap(page -> entriesOf(page.text())).toList();
        String changelog = ManualPage.of("CHANGELOG.md").text();
        String changes = relaxed(changelog.substring(0, changelog.indexOf("## [" + PREVIOUS.version() + "]")));

        assertThat(before).extracting(Entry::table).contains("endpoint", "service", "headers", "page", "findings");
        assertThat(before)
                .filteredOn(entry -> !today.contains(entry))
                .filteredOn(entry -> !Pattern.compile("`" + relaxed(entry.name()) + "[`=]")
                        .matcher(changes)
                        .find())
                .as("what has changed or gone without a word in the changelog")
                .isEmpty();
    }

    private static Stream<Entry> entriesOf(String page) {
        Stream<Entry> rows = TABLE.matcher(page)
                .results()
                .flatMap(table -> ROW.matcher(table.group(3))
                        .results()
                        .map(row -> new Entry(
                                table.group(1) == null ? "page" : table.group(1),
                                row.group(1),
                                table.group(2).matches(" \\| (meaning|without it).*")
                                        ? ""
                                        : row.group(2).strip())));
        return Stream.concat(rows, FINDING.matcher(page).results().map(id -> new Entry("findings", id.group(1), "")));
    }

    /** Users write both {@code keyPrefix} and {@code key-prefix}. */
    private static String relaxed(String text) {
        return text.replace("-", "").toLowerCase(Locale.ROOT);
    }
}
