// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.util.json.JsonObject;
import org.junit.jupiter.api.Test;

/** Generates the descriptions that editors show. After a change of an option it rewrites the file and fails once. */
final class EditorMetadataTest {

    private static final Path FILE =
            Path.of("src/main/resources/META-INF/additional-spring-configuration-metadata.json");

    @Test
    void describesEveryOption() throws IOException {
        String expected = Stream.concat(
                        CatalogOption.ofService().stream()
                                .map(option -> entry(RedlockClusterProperties.PREFIX, option)),
                        CatalogOption.ofComponent().stream()
                                .map(option -> entry(RedlockComponentProperties.PREFIX, option)))
                .collect(Collectors.joining(",\n  ", "{\"properties\": [\n  ", ",\n  " + acknowledged() + "\n]}\n"));
        boolean upToDate = Files.readAllLines(FILE).equals(expected.lines().toList());
        if (!upToDate) {
            Files.writeString(FILE, expected);
        }

        assertThat(upToDate).as("%s was rewritten: commit it", FILE).isTrue();
    }

    private static String acknowledged() {
        JsonObject entry = new JsonObject();
        entry.put("name", "camel.redlock.acknowledged");
        entry.put("type", "java.util.Map<java.lang.String,java.util.List<java.lang.String>>");
        entry.put(
                "description",
                "The ids of the findings that you accept, by the id of their route or of its partitions' template.");
        return entry.toJson();
    }

    private static String entry(String prefix, CatalogOption option) {
        JsonObject entry = new JsonObject();
        entry.put("name", option.key(prefix));
        entry.put("type", option.springType());
        entry.put("description", option.json().get("description"));
        if (option.json().containsKey("defaultValue")) {
            entry.put("defaultValue", option.json().get("defaultValue"));
        }
        return entry.toJson();
    }
}
