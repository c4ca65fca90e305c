// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.spring.boot.CamelAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.SystemEnvironmentPropertySource;

@ExtendWith(OutputCaptureExtension.class)
final class PropertyCheckTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(PropertyCheckAutoConfiguration.class));

    @ParameterizedTest
    @CsvSource({
        "camel.cluster.redlock.pasword, password",
        "camel.cluster.redlock.max-hold, max-ttl",
        "camel.cluster.redlock.host, nodes",
        "camel.cluster.redlock.url, nodes",
        "camel.cluster.redlock.node.timeout, node-timeout",
        "camel.cluster.redlock.partitions, partitions.NAME",
        "camel.component.redlock.keyPrefx, key-prefix",
        "CAMEL_CLUSTER_REDLOCK_PASWORD, password",
        "CAMEL_COMPONENT_REDLOCK_NODE_TIMOUT, node-timeout"
    })
    void warnsAndNamesTheNearestOption(String typed, String nearest, CapturedOutput log) {
        ApplicationContextRunner misspelt = typed.startsWith("CAMEL")
                ? withVariables(Map.of(typed, "sesame"))
                : application.withPropertyValues(typed + "=sesame");

        misspelt.run(context -> assertThat(context).hasNotFailed());

        assertThat(log.getAll())
                .containsOnlyOnce(typed + " is not an option. The nearest option is " + nearest)
                .doesNotContain("sesame");
    }

    @Test
    void acceptsEveryOptionInEverySpelling(CapturedOutput log) throws Exception {
        String[] keys = Stream.of(
                        CatalogOption.ofService().stream().map(option -> option.key(RedlockClusterProperties.PREFIX)),
                        CatalogOption.ofComponent().stream()
                                .map(option -> option.key(RedlockComponentProperties.PREFIX)),
                        Stream.of(
                                        "enabled",
                                        "id",
                                        "order",
                                        "attributes.data-center",
                                        "partitions.tenant[0]",
                                        "nodes[0]",
                                        "previous-nodes[1]")
                                .map(name -> "camel.cluster.redlock." + name))
                .flatMap(names -> names)
                .filter(key -> !key.endsWith(".partitions"))
                .toArray(String[]::new);
        Map<String, Object> variables = Stream.of(keys)
                .flatMap(key -> Stream.of(key, key.replace("-", "")))
                .map(key -> key.replace("]", "").replaceAll("\\W", "_").toUpperCase(Locale.ROOT))
                .distinct()
                .collect(Collectors.toMap(name -> name, name -> ""));

        withVariables(variables)
                .withPropertyValues(keys)
                .withPropertyValues("camel.cluster.redlock.keyPrefix", "camel.cluster.redlock.max_ttl")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(log.getAll()).doesNotContain("is not an option");
    }

    /** The component reads system properties and variables as well, and on Camel Main it refuses unknown ones. */
    @Test
    void anApplicationWithAMisspeltSystemPropertyStarts(CapturedOutput log) {
        application
                .withConfiguration(AutoConfigurations.of(
                        CamelAutoConfiguration.class, RedlockClusterServiceAutoConfiguration.class))
                .withSystemProperties("camel.cluster.redlock.host=redis")
                .run(context -> assertThat(context).doesNotHaveBean(RedlockClusterService.class));

        assertThat(log.getAll()).containsOnlyOnce("camel.cluster.redlock.host is not an option");
    }

    private ApplicationContextRunner withVariables(Map<String, Object> variables) {
        return application.withInitializer(context -> context.getEnvironment()
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables)));
    }
}
