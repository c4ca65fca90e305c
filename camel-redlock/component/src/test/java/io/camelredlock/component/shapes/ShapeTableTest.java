// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the manual's table from the matrix. If it is out of date, the test rewrites it and fails once. */
class ShapeTableTest {

    private static final Path PAGE = Path.of("../../src-docs/internals/shapes.md");
    private static final String MARK = "<!-- generated: shapes -->\n";

    @Test
    void theTableIsUpToDate() throws IOException {
        String before = Files.readString(PAGE);
        assertThat(before).contains(MARK);
        String after = before.substring(0, before.indexOf(MARK)) + MARK + table();
        if (!after.equals(before)) {
            Files.writeString(PAGE, after);
        }
        assertThat(after)
                .withFailMessage("%s is now regenerated: commit it", PAGE)
                .isEqualTo(before);
    }

    private static String table() {
        String head =
                Stream.of(Feature.values()).map(feature -> feature.title).collect(joining(" | ", "| shape | ", " |\n"));
        return head + "| --- ".repeat(Feature.values().length + 1) + "|\n"
                + Stream.of(Shape.values())
                        .collect(groupingBy(
                                ShapeTableTest::cells,
                                LinkedHashMap::new,
                                mapping(shape -> shape.title, joining("; "))))
                        .entrySet()
                        .stream()
                        .map(row -> "| " + row.getValue() + " | " + row.getKey() + " |\n")
                        .collect(joining());
    }

    private static String cells(Shape shape) {
        return Stream.of(Feature.values()).map(feature -> cell(feature, shape)).collect(joining(" | "));
    }

    private static String cell(Feature feature, Shape shape) {
        return shape.escapes(feature) ? "inside only" : "holds";
    }
}
