// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.TakeoverCause;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the pages and the code in step. */
@Tag("lint")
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
    void sourcesNameOnlyPagesThatExist() {
        List<Path> sources = Repository.files("{**.java,**.lua,**.xml,**.yaml,**.json,**.properties,.ci/*}")
                .toList();

        assertThat(sources)
                .contains(Repository.ROOT.resolve(".ci/run"), Repository.ROOT.resolve("pom.xml"))
                .allSatisfy(file -> assertThat(ManualPage.deadReferences(Repository.read(file)))
                        .as("pages named in %s", file)
                        .isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring-boot", "quarkus"})
    void firstDeploymentIsComplete(String runtime) {
        List<ManualPage> pages = Stream.of(
                        "start/" + runtime, "guides/poller", "guides/nightly-job", "operate/production")
                .map(name -> ManualPage.of("src-docs/" + name + ".md"))
                .toList();

        assertThat(pages.get(0).snippets()).map(Snippet::language).contains("xml", "java", "properties");
        assertThat(pages.stream().flatMap(ManualPage::snippets)).allMatch(Snippet::isWholeFile, "shows a whole file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"first-job", "first-lock"})
    void aFirstStepIsComplete(String name) {
        ManualPage page = ManualPage.of("src-docs/start/" + name + ".md");
        List<Snippet> snippets = Stream.of(ManualPage.of("src-docs/start/add-the-starter.md"), page)
                .flatMap(ManualPage::snippets)
                .toList();

        assertThat(page.text()).contains("(add-the-starter.md)");
        assertThat(snippets)
                .filteredOn(snippet -> !snippet.language().matches("xml|kotlin"))
                .allMatch(Snippet::isWholeFile, "shows a whole file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"address", "sentinel"})
    void theManualHasTheTestedSettingsForAFailover(String name) {
        Path tested =
                Repository.ROOT.resolve("camel-redlock/starter/src/test/resources/failover/" + name + ".properties");
        List<String> settings = Repository.read(tested)
                .lines()
                .map(line -> "`" + line.replace("camel.cluster.redlock.", "").replace(" ", "") + "`")
                .filter(setting -> !setting.matches("`(nodes|key-prefix)=.*"))
                .toList();

        assertThat(ManualPage.of("src-docs/redis/waits.md").text().lines())
                .anySatisfy(line -> assertThat(line).contains(settings));
    }

    @ParameterizedTest
    @EnumSource
    void everyCauseOfAWaitIsExplained(TakeoverCause cause) {
        assertThat(ManualPage.of("src-docs/internals/takeover.md").text())
                .contains("`" + cause.name().toLowerCase(Locale.ROOT) + "`");
    }

    @Test
    void theIndexLinksEveryPageForUsers() {
        assertThat(ManualPage.of("src-docs/README.md").text())
                .contains(ManualPage.forUsers()
                        .map(page -> page.toString().replace("src-docs/", "("))
                        .filter(link -> !link.equals("(README.md"))
                        .toList());
    }

    @Test
    void contributorsFindEveryOtherPage() {
        assertThat(ManualPage.of("src-docs/internals/contributing.md").text())
                .contains(Repository.files("src-docs/internals/*.md")
                        .filter(page -> !page.endsWith("contributing.md"))
                        .map(page -> "(" + page.getFileName())
                        .toList());
    }

    @Test
    void citedRulesAreDefined() {
        Pattern rule = Pattern.compile("\\bS-[A-Z]\\d*\\b");
        List<String> defined = ManualPage.of("src-docs/internals/protocol.md")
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
                <!-- from: README.md -->
                ```yaml
                ## Run it
                ```
                """);

        assertThat(page.unprovenSnippets())
                .map(Snippet::code)
                .containsExactly("changed\n", "unmarked\n", "## Run it\n");
        assertThat(page.snippets()).noneMatch(Snippet::isWholeFile);
    }

    @Test
    void findsWrongReferences() {
        ManualPage page = page("""
                [a](README.md#test-it) [b](README.md#gone) link:gone.md[c] <<gone,d>>
                `.ci/run` `.ci/gone` `PagesTest` `GoneIT` `manual/Snippet.java` `gone/Snippet.java`
                """);

        assertThat(page.brokenLinks()).containsExactly("README.md#gone", "gone.md", "#gone");
        assertThat(page.missingFiles()).containsExactly(".ci/gone", "GoneIT", "gone/Snippet.java");
        String waits = "src-docs/redis/waits.md";
        assertThat(ManualPage.deadReferences("See " + waits + "#shorter-waits, or " + waits + "#gone."))
                .containsExactly(waits + "#gone");
    }

    private static ManualPage page(String text) {
        return new ManualPage(Repository.ROOT.resolve("example.md"), text);
    }
}
