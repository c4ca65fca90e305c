// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.camel.util.json.JsonObject;
import org.apache.camel.util.json.Jsoner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Generates the tables of the Camel pages from Camel's JSON. If a page is out of date, the test rewrites it and fails
 * once.
 */
final class OptionTablesTest {

    private static final Path GENERATED = Path.of("src/generated/resources/META-INF");
    private static final Pattern TABLE = Pattern.compile("(?s)(// generated: (\\S+)\\n\\|===\\n).*?(?=\\|===)");

    /** Camel's own manual explains these. */
    private static final Set<String> INHERITED = Set.of(
            "bridgeErrorHandler", "lazyStartProducer", "autowiredEnabled", "exceptionHandler", "exchangePattern");

    @ParameterizedTest
    @ValueSource(strings = {"redlock-component.adoc", "redlock-cluster-service.adoc"})
    void tablesAreUpToDate(String name) throws IOException {
        Path page = Path.of("src/main/docs", name);
        String before = Files.readString(page);
        assertThat(before).containsPattern(TABLE);

        String after =
                TABLE.matcher(before).replaceAll(found -> "$1" + Matcher.quoteReplacement(table(found.group(2))));

        if (!after.equals(before)) {
            Files.writeString(page, after);
        }
        assertThat(after)
                .withFailMessage("The tables of %s were out of date and are now regenerated: commit the page", page)
                .isEqualTo(before);
    }

    private static String table(String name) {
        return switch (name) {
            case "service" -> options(serviceOptions());
            case "leadership-policy" -> options(bean("RedlockLeadershipPolicy"));
            case "endpoint" -> options(component("properties"));
            case "component" -> {
                Map<String, JsonObject> own = component("componentProperties");
                own.keySet().removeAll(serviceOptions().keySet());
                yield options(own);
            }
            case "headers" ->
                "| name | type | description\n\n"
                        + rows(
                                component("headers"),
                                header -> header.getString("javaType").replaceAll(".*\\.", ""));
            default -> throw new IllegalArgumentException("Unknown table: " + name);
        };
    }

    /** The options of {@code RedlockConfiguration}, which Camel lists with the component, and the service's own. */
    private static Map<String, JsonObject> serviceOptions() {
        Map<String, JsonObject> options = component("componentProperties");
        options.values().removeIf(option -> !option.containsKey("configurationClass"));
        options.putAll(bean("RedlockClusterService"));
        return options;
    }

    private static String options(Map<String, JsonObject> options) {
        return "| option | default | description\n\n"
                + rows(options, option -> option.getStringOrDefault("defaultValue", ""));
    }

    private static String rows(Map<String, JsonObject> entries, Function<JsonObject, String> secondColumn) {
        assertThat(entries).isNotEmpty();
        return entries.keySet().stream()
                .filter(name -> !INHERITED.contains(name))
                .map(name -> cell(name) + cell(secondColumn.apply(entries.get(name))) + "| "
                        + description(entries.get(name)) + "\n")
                .collect(joining());
    }

    private static String cell(String code) {
        return code.isEmpty() ? "| " : "| `" + code + "` ";
    }

    private static String description(JsonObject entry) {
        String text = entry.getString("description").replace("|", "\\|");
        Collection<String> values = entry.getCollection("enum");
        return values == null || values.stream().allMatch(value -> names(text, value))
                ? text
                : text + " Values: `" + String.join("`, `", values) + "`.";
    }

    /** The manual writes the constant {@code ROLL_CALL} as {@code rollCall}. */
    private static boolean names(String text, String value) {
        return text.toLowerCase(Locale.ROOT).contains(value.replace("_", "").toLowerCase(Locale.ROOT));
    }

    private static Map<String, JsonObject> component(String section) {
        return json("io/camelredlock/component/redlock.json").getMap(section);
    }

    private static Map<String, JsonObject> bean(String name) {
        JsonObject bean =
                json("services/org/apache/camel/bean/" + name + ".json").getMap("bean");
        return bean.getMap("properties");
    }

    private static JsonObject json(String file) {
        return Jsoner.deserialize(Repository.read(GENERATED.resolve(file)), new JsonObject());
    }
}
