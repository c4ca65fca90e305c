// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.support.options;

import static io.camelredlock.component.fixture.DeadNodes.dead;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockEndpoint;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.main.Main;
import org.apache.camel.spi.PropertyConfigurer;
import org.apache.camel.spi.PropertyConfigurerGetter;
import org.apache.camel.support.PluginHelper;
import org.apache.camel.support.ResourceHelper;
import org.apache.camel.util.json.JsonObject;
import org.apache.camel.util.json.Jsoner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every option is set to a value that is not its default, in each DSL, and read back. */
@Tag("thorough")
final class OptionsTest {

    private static final Path GENERATED =
            Path.of("src/generated/resources/META-INF/io/camelredlock/component/redlock.json");

    /** As written, and as read back. */
    private static final Map<String, String> ENDPOINT = new TreeMap<>(Map.ofEntries(
            Map.entry("operation", "tryAcquire"),
            Map.entry("separator", ";"),
            Map.entry("ttl", "4000"),
            Map.entry("timeout", "7000"),
            Map.entry("extendBy", "500"),
            Map.entry("handoverTtl", "3000"),
            Map.entry("handoverHeader", "x-lease"),
            Map.entry("scope", "manual"),
            Map.entry("maxHold", "90000"),
            Map.entry("minHold", "1000"),
            Map.entry("onLost", "ignore"),
            Map.entry("holdUntilCommit", "false"),
            Map.entry("failIfNotAcquired", "false"),
            Map.entry("synchronous", "true"),
            Map.entry("initialEvent", "false"),
            Map.entry("bridgeErrorHandler", "true"),
            Map.entry("lazyStartProducer", "true"),
            Map.entry("exchangePattern", "InOut")));

    /** These options exclude some of the above, and each other. */
    private static final List<Map<String, String>> RECIPES = List.of(
            Map.of("permits", "5", "lockName", "order-${header.id}"),
            Map.of("operation", "oncePerTick", "period", "60000", "catchUp", "90000", "repeat", "false"));

    /** A value other than the default for each option of the component that does not take a bean. */
    private static Map<String, String> componentOptions() throws Exception {
        Map<String, String> values = new TreeMap<>();
        generated("componentProperties").forEach((name, option) -> {
            List<String> constants = option.getCollection("enum");
            if (constants != null) {
                values.put(name, constants.get(Math.min(1, constants.size() - 1))); // preset has only one
            } else if (option.getString("type").equals("boolean")) {
                values.put(name, String.valueOf(!option.getBoolean("defaultValue")));
            } else if (!option.getString("type").equals("object")) {
                values.put(name, option.getString("type").equals("number") ? "0.02" : "700" + values.size());
            }
        });
        assertThat(values).containsKeys("nodes", "ttl", "addressLag", "sentinelPassword", "takeover", "driftFactor");
        return values;
    }

    private static Map<String, JsonObject> generated(String kind) throws Exception {
        return ((JsonObject) Jsoner.deserialize(Files.readString(GENERATED))).getMap(kind);
    }

    @Test
    void noOptionIsLeftOut() throws Exception {
        Map<String, JsonObject> endpoint = generated("properties");

        endpoint.keySet().removeIf(name -> name.equals("resource") || name.equals("exceptionHandler"));

        Map<String, String> all = new TreeMap<>(ENDPOINT);
        RECIPES.forEach(all::putAll);

        assertThat(endpoint.keySet()).containsExactlyInAnyOrderElementsOf(all.keySet());

        endpoint.forEach((name, option) -> assertThat(all.get(name)).as(name).isNotEqualTo(option.get("defaultValue")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "xml", "yaml"})
    void endpointOptionsAreReadBack(String dsl) throws Exception {
        assertReadBack(dsl, ENDPOINT);
        for (Map<String, String> recipe : RECIPES) {
            assertReadBack(dsl, recipe);
        }
    }

    private static void assertReadBack(String dsl, Map<String, String> options) throws Exception {
        try (DefaultCamelContext context = new DefaultCamelContext()) {
            RedlockComponent component = context.getComponent("redlock", RedlockComponent.class);
            component.getConfiguration().setNodes(dead(1));
            component.getConfiguration().setKeyPrefix("redlock:");
            addRoute(dsl, options, context);
            context.start();

            RedlockEndpoint endpoint = context.getEndpoints().stream()
                    .filter(RedlockEndpoint.class::isInstance)
                    .map(RedlockEndpoint.class::cast)
                    .findFirst()
                    .orElseThrow();
            assertThat(endpoint.getResource()).isEqualTo("orders");
            options.forEach((name, value) -> assertThat(read(context, endpoint, "redlock-endpoint", name))
                    .as(name)
                    .isEqualTo(value));
        }
    }

    private static void addRoute(String dsl, Map<String, String> options, CamelContext context) throws Exception {
        String query = options.entrySet().stream()
                .map(option -> option.getKey() + "=" + option.getValue())
                .collect(Collectors.joining("&"));
        if (dsl.equals("java")) {
            context.addRoutes(new RouteBuilder() {
                @Override
                public void configure() {
                    from("direct:start").to("redlock:orders?" + query);
                }
            });
        } else {
            String text = dsl.equals("xml") ? xml(query) : yaml(options);
            PluginHelper.getRoutesLoader(context).loadRoutes(ResourceHelper.fromString("options." + dsl, text));
        }
    }

    private static String xml(String query) {
        return "<route><from uri='direct:start'/><to uri='redlock:orders?" + query.replace("&", "&amp;")
                + "'/></route>";
    }

    private static String yaml(Map<String, String> options) {
        String parameters = options.entrySet().stream()
                .map(option -> "            " + option.getKey() + ": \"" + option.getValue() + "\"\n")
                .collect(Collectors.joining());
        return """
                - from:
                    uri: direct:start
                    steps:
                      - to:
                          uri: redlock
                          parameters:
                            resource: orders
                """ + parameters;
    }

    @Test
    void componentOptionsArePropertiesOfCamelMain() throws Exception {
        Main main = new Main();
        Properties properties = new Properties();
        componentOptions().forEach((name, value) -> properties.put("camel.component.redlock." + name, value));
        main.setInitialProperties(properties);
        main.start();
        try {
            CamelContext context = main.getCamelContext();
            RedlockComponent component = context.getComponent("redlock", RedlockComponent.class);
            componentOptions()
                    .forEach((name, value) -> assertThat(read(context, component, "redlock-component", name))
                            .as(name)
                            .isEqualTo(value));
        } finally {
            main.stop();
        }
    }

    private static String read(CamelContext context, Object target, String configurer, String option) {
        PropertyConfigurer access =
                PluginHelper.getConfigurerResolver(context).resolvePropertyConfigurer(configurer, context);
        return String.valueOf(((PropertyConfigurerGetter) access).getOptionValue(target, option, false));
    }
}
