// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps the pages and the code in step. */
final class PagesTest {

    private static final String PAGES = "io.camelredlock.manual.ManualPage#all";

    @ParameterizedTest
    @MethodSource(PAGES)
    void snippetsComeFromSources(ManualPage page) {
        assertThat(page.unprovenSnippets())
                .as("snippets of %s without a matching source", page)
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource(PAGES)
    void linksAndFilesExist(ManualPage page) {
        assertThat(page.brokenLinks()).as("broken links of %s", page).isEmpty();
        assertThat(page.missingFiles()).as("missing files in %s", page).isEmpty();
    }

    @Test
    void readmeLinksEveryPage() {
        assertThat(Repository.read(Repository.ROOT.resolve("README.md")))
                .contains(Repository.files("src-docs/**.md")
                        .map(page -> "(" + Repository.ROOT.relativize(page))
                        .toList());
    }

    @Test
    void citedRulesAreDefined() {
        Pattern rule = Pattern.compile("\\bS-[A-Z]\\d*\\b");
        List<String> defined = ManualPage.of(Repository.ROOT.resolve("src-docs/internals/protocol.md"))
                .find("(?m)^(?:## |\\* \\*\\*)(" + rule + ")")
                .toList();
        List<String> cited = Repository.files("**.{java,lua,md,adoc}")
                .flatMap(file -> rule.matcher(Repository.read(file)).results())
                .map(MatchResult::group)
                .distinct()
                .toList();

        assertThat(defined).isNotEmpty().doesNotHaveDuplicates().containsAll(cited);
    }

    @Test
    void findsWrongSnippets() {
        ManualPage page = page("""
                <!-- from: pom.xml -->
                ```xml
                <modelVersion>4.0.0</modelVersion>
                ```
                // from: pom.xml
                [source,xml]
                ----
                changed
                ----

                ```java
                unmarked
                ```
                <!-- untested: only this comment says so -->
                ```yaml
                concealed
                ```
                """);

        assertThat(page.unprovenSnippets())
                .map(Snippet::code)
                .containsExactly("changed\n", "unmarked\n", "concealed\n");
    }

    @Test
    void findsWrongReferences() {
        ManualPage page = page("""
                [a](README.md#test-it) [b](README.md#gone) link:gone.md[c] <<gone,d>>
                `.ci/run` `.ci/gone` `PagesTest` `GoneIT` `manual/Snippet.java` `gone/Snippet.java`
                """);

        assertThat(page.brokenLinks()).containsExactly("README.md#gone", "gone.md", "#gone");
        assertThat(page.missingFiles()).containsExactly(".ci/gone", "GoneIT", "gone/Snippet.java");
    }

    private static ManualPage page(String text) {
        return new ManualPage(Repository.ROOT.resolve("example.md"), text);
    }
}
