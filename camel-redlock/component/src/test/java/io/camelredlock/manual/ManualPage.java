// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A page in Markdown or AsciiDoc. */
record ManualPage(Path file, String text) {

    /** The groups are the line above the block, its language and its code. */
    private static final Pattern BLOCK =
            Pattern.compile("(?m)^(.*)\\n *(?:```|\\[source,)(\\w*)(?:]\\n----)?\\n((?s:.*?))^ *(?:```|----)$");

    private static final Pattern REFERENCE =
            Pattern.compile("(?:src-docs|camel-redlock/component/src/main/docs)/[\\w/-]+\\.(?:md|adoc)(?:#[\\w-]+)?");

    static ManualPage of(Path file) {
        return new ManualPage(file, Repository.read(file));
    }

    static Stream<ManualPage> all() {
        return Repository.files("**.{md,adoc}").map(ManualPage::of);
    }

    static ManualPage of(String pathFromRoot) {
        return of(Repository.ROOT.resolve(pathFromRoot));
    }

    static Stream<ManualPage> forUsers() {
        return Repository.files("src-docs/**.md")
                .filter(file -> !file.startsWith(Repository.ROOT.resolve("src-docs/internals")))
                .map(ManualPage::of);
    }

    static Stream<ManualPage> guides() {
        return Repository.files("src-docs/guides/*.md").map(ManualPage::of);
    }

    /** The blocks with code, as opposed to commands, output and diagrams. */
    Stream<Snippet> snippets() {
        return BLOCK.matcher(text)
                .results()
                .map(block -> new Snippet(block.group(1), block.group(2), block.group(3)))
                .filter(Snippet::isCode);
    }

    /** Blocks that are not part of a source that the build runs. */
    List<Snippet> unprovenSnippets() {
        return snippets().filter(snippet -> !snippet.isInItsSource()).toList();
    }

    /** The pages that a source file names by their path from the root, and that lack the file or the anchor. */
    static List<String> deadReferences(String source) {
        ManualPage readme = of("README.md");
        return REFERENCE
                .matcher(source)
                .results()
                .map(MatchResult::group)
                .filter(link -> !readme.resolves(link))
                .toList();
    }

    List<String> brokenLinks() {
        Stream<String> links = Stream.concat(find("]\\(([^)\\s]+)\\)"), find("(?:link|xref):([^\\[\\s]+)\\["));
        return Stream.concat(links, find("<<([\\w-]+)").map(anchor -> "#" + anchor))
                .filter(link -> !link.contains("://") && !resolves(link))
                .toList();
    }

    /** Paths from the root, source files and test classes that the page names in backticks, and that do not exist. */
    List<String> missingFiles() {
        Stream<String> paths = find("`((?:\\.ci|\\.mvn|camel-redlock|examples|src-docs)/[\\w./-]+)`")
                .filter(path -> !path.contains("/target/") && !Files.exists(Repository.ROOT.resolve(path)));
        Stream<String> names = find("`([\\w/]+\\.(?:java|lua)|[A-Z]\\w*[a-z](?:Test|IT))`")
                .filter(name -> !Repository.hasFile(name) && !Repository.hasFile(name + ".java"));
        return Stream.concat(paths, names).toList();
    }

    /** The first group of each match outside of code blocks. */
    Stream<String> find(String regex) {
        return Pattern.compile(regex).matcher(prose()).results().map(match -> match.group(1));
    }

    private boolean resolves(String link) {
        String[] parts = link.split("#", 2);
        if (parts[0].isEmpty()) {
            return hasAnchor(parts[1]);
        }
        Path target = file.resolveSibling(parts[0]);
        return Files.exists(target) && (parts.length == 1 || of(target).hasAnchor(parts[1]));
    }

    private boolean hasAnchor(String anchor) {
        Stream<String> headings = find("(?m)^[#=]+ (.+)")
                .map(title -> title.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'));
        return Stream.concat(headings, find("<a id=\"([\\w-]+)\">")).anyMatch(anchor::equals);
    }

    private String prose() {
        return BLOCK.matcher(text).replaceAll("$1").replaceAll("(?m)<!--.*-->|^//.*", "");
    }

    @Override
    public String toString() {
        return Repository.ROOT.relativize(file).toString();
    }
}
