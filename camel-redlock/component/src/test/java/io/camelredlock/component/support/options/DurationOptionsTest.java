// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.support.options;

import static io.camelredlock.component.fixture.DeadNodes.dead;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.RedlockEndpoint;
import io.camelredlock.component.RedlockPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.apache.camel.main.Main;
import org.apache.camel.spi.PropertyConfigurer;
import org.apache.camel.spi.PropertyConfigurerGetter;
import org.apache.camel.support.PluginHelper;
import org.apache.camel.support.PropertyBindingSupport;
import org.apache.camel.util.json.JsonObject;
import org.apache.camel.util.json.Jsoner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Durations, and other options that are easily mistyped, wherever Camel takes them. */
@Tag("thorough")
final class DurationOptionsTest {

    private static final Path GENERATED = Path.of("src/generated/resources/META-INF");
    private static final Path COMPONENT = GENERATED.resolve("io/camelredlock/component/redlock.json");
    private static final Path BEANS = GENERATED.resolve("services/org/apache/camel/bean");

    private final Main main = new Main();

    @AfterEach
    void stopMain() {
        main.stop();
    }

    private static List<String> durationsAmong(Map<String, JsonObject> options) {
        List<String> names = options.entrySet().stream()
                .filter(option -> "duration".equals(option.getValue().get("type"))
                        || "java.time.Duration".equals(option.getValue().get("javaType")))
                .map(Map.Entry::getKey)
                .toList();
        assertThat(names).isNotEmpty();
        return names;
    }

    private static JsonObject json(Path file) throws Exception {
        return (JsonObject) Jsoner.deserialize(Files.readString(file));
    }

    private static Object read(PropertyConfigurer access, Object target, String option) {
        return ((PropertyConfigurerGetter) access).getOptionValue(target, option, false);
    }

    private RedlockComponent component() {
        return main.getCamelContext().getComponent("redlock", RedlockComponent.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"5s", "5S", "5 s", "PT5S", "{{five}}"})
    void everyDurationOfAnEndpointIsRead(String text) throws Exception {
        main.addInitialProperty("five", "5S");
        main.start();
        for (String option : durationsAmong(json(COMPONENT).getMap("properties"))) {
            RedlockEndpoint endpoint =
                    main.getCamelContext().getEndpoint("redlock:x?" + option + "=" + text, RedlockEndpoint.class);

            assertThat(read(component().getEndpointPropertyConfigurer(), endpoint, option))
                    .as(option)
                    .isEqualTo(5_000L);
        }
    }

    @Test
    void namesAnUnreadableEndpointDuration() throws Exception {
        main.start();

        assertThatThrownBy(() -> main.getCamelContext().getEndpoint("redlock:x?minHold=20X"))
                .hasStackTraceContaining("minHold: '20X' is not a duration")
                .hasStackTraceContaining("PT5S");
    }

    @ParameterizedTest
    @ValueSource(strings = {"5S", "5 s", "PT5S"})
    void everyDurationOfTheComponentIsRead(String text) throws Exception {
        List<String> options = durationsAmong(json(COMPONENT).getMap("componentProperties"));
        options.forEach(option -> main.addInitialProperty("camel.component.redlock." + option, text));
        main.start();

        options.forEach(option -> assertThat(read(component().getComponentPropertyConfigurer(), component(), option))
                .as(option)
                .isEqualTo(5_000L));
    }

    @ParameterizedTest
    @ValueSource(classes = {RedlockClusterService.class, RedlockPolicy.class})
    void everyDurationOfABeanIsRead(Class<?> type) throws Exception {
        main.start();
        Path description = BEANS.resolve(type.getSimpleName() + ".json");
        JsonObject described = json(description).getMap("bean");
        List<String> options = new ArrayList<>(durationsAmong(described.getMap("properties")));
        if (type == RedlockClusterService.class) {
            options.addAll(durationsAmong(json(COMPONENT).getMap("componentProperties")));
        }
        assertThat(options).contains("ttl", "timeout");
        Object bean = type.getConstructor().newInstance();

        PropertyBindingSupport.bindProperties(
                main.getCamelContext(),
                bean,
                options.stream().collect(Collectors.toMap(option -> option, option -> "5 S")));

        PropertyConfigurer access = PluginHelper.getConfigurerResolver(main.getCamelContext())
                .resolvePropertyConfigurer(type.getName(), main.getCamelContext());
        options.forEach(
                option -> assertThat(read(access, bean, option)).as(option).isEqualTo(5_000L));
    }

    @Test
    void optionsOfTheComponentMayBeWrittenInAnyCase() throws Exception {
        main.addInitialProperty("camel.component.redlock.NODES", dead(1));
        main.addInitialProperty("camel.component.redlock.KEYPREFIX", "redlock:");
        main.start();

        assertThat(component().getConfiguration().getNodes()).isEqualTo(dead(1));
    }

    @Test
    void anEmptyPlaceholderLeavesTheDefault() throws Exception {
        Properties none = new Properties();
        none.put("hold", "");
        main.setInitialProperties(none);
        main.start();

        RedlockEndpoint endpoint =
                main.getCamelContext().getEndpoint("redlock:x?maxHold={{hold}}&ttl={{hold}}", RedlockEndpoint.class);

        assertThat(endpoint.getMaxHold()).isEqualTo(300_000);
        assertThat(endpoint.getTtl()).isNull();
    }

    @Test
    void singleOptionsOverrideAConfigurationObject() throws Exception {
        RedlockConfiguration shared = new RedlockConfiguration();
        shared.setNodes(dead(1));
        shared.setKeyPrefix("redlock:");
        shared.setTtl(20_000);
        main.bind("shared", shared);
        main.addInitialProperty("camel.component.redlock.client-name", "orders");
        main.addInitialProperty("camel.component.redlock.configuration", "#bean:shared");
        main.addInitialProperty("camel.component.redlock.ttl", "5s");
        main.start();

        RedlockConfiguration used = component().getConfiguration();
        assertThat(used.getNodes()).isEqualTo(dead(1));
        assertThat(used.getTtl()).isEqualTo(5_000);
        assertThat(used.getClientName()).isEqualTo("orders");
    }
}
