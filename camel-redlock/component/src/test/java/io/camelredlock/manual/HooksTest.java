// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The table in src-docs/internals/hooks.md has exactly the private fields and stacks that the library reads. */
@Tag("lint")
final class HooksTest {
    private static final String TABLE =
            ManualPage.of("src-docs/internals/hooks.md").text();

    @Test
    void theTableHasEachField() {
        assertThat(sources().flatMap(file -> fieldsIn(Repository.read(file)).map(field -> classOf(file) + " " + field)))
                .isNotEmpty()
                .hasSameElementsAs(find("\\| field `\\w+\\.([\\w$]+)`[^|]*\\| `(\\w+)`", TABLE)
                        .map(row -> row.group(2) + " " + row.group(1))
                        .toList());
    }

    @Test
    void onlyOneClassOpensFields() {
        assertThat(
                        classesWith(
                                "[sS]etAccessible|makeAccessible|privateLookupIn|DirectFieldAccess|ReflectionHelper|PrivateFields::|import static .*PrivateFields"))
                .containsExactly("PrivateFields");
    }

    /** An exception that copies the trace of another decides nothing by it. */
    @Test
    void theTableHasEachReaderOfAStack() {
        assertThat(classesWith("(?m)^(?!.*setStackTrace).*(StackWalker|getStackTrace|getAllStackTraces|getThreadInfo)"))
                .isNotEmpty()
                .hasSameElementsAs(find("\\| stack: [^|]*\\| `(\\w+)`", TABLE)
                        .map(row -> row.group(1))
                        .toList());
    }

    @Test
    void aFieldIsFoundHoweverItIsNamed() {
        String source = """
                String NAME = "second";
                PrivateFields.read(of(a, b), "first", List.class);
                PrivateFields.declares(Owner.class, NAME, List.class);
                PrivateFields.read(target, computed(), type);
                """;

        assertThat(fieldsIn(source)).containsExactly("first", "second", "with an unreadable name");
    }

    private static Stream<String> fieldsIn(String source) {
        return find("PrivateFields\\s*\\.(?:read|declares)\\((?:[^;&]*?,\\s*(?:\"([^\"]+)\"|([A-Z_]+)),)?", source)
                .map(call -> call.group(1) != null
                        ? call.group(1)
                        : find("String " + call.group(2) + " = \"([^\"]+)\"", source)
                                .map(constant -> constant.group(1))
                                .findFirst()
                                .orElse("with an unreadable name"));
    }

    private static Stream<String> classesWith(String pattern) {
        return sources()
                .filter(file -> find(pattern, Repository.read(file)).findAny().isPresent())
                .map(HooksTest::classOf);
    }

    private static Stream<Path> sources() {
        return Repository.files("camel-redlock/{core,jedis,component,starter}/src/main/**.java");
    }

    private static String classOf(Path file) {
        return file.getFileName().toString().replace(".java", "");
    }

    private static Stream<MatchResult> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results();
    }
}
