// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.spring.boot.CamelAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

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
    void namesThePropertyForAShortPrefixAndThePlaceForAnOptionOfOneLock(CapturedOutput log) {
        withVariables(Map.of("CAMEL_REDLOCK_PASSWORD", "sesame"))
                .withPropertyValues("camel.redlock.ttl=5s", "camel.cluster.redlock.hold-until-commit=false")
                .run(context -> assertThat(context).hasNotFailed());
        application
                .withPropertyValues("camel.redlock.timeout=5s", "camel.component.redlock.nodes=embedded")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(log.getAll())
                .containsOnlyOnce("camel.redlock.ttl has no effect. Write camel.cluster.redlock.ttl")
                .contains("Write CAMEL_CLUSTER_REDLOCK_PASSWORD", "Write camel.component.redlock.timeout")
                .containsPattern("hold-until-commit is not an option.*on the redlock: endpoint")
                .doesNotContain("sesame");
    }

    @ParameterizedTest
    @CsvSource({
        "camel.redlock.acknowledge.inbox",
        "camel.redlock.aknowledged.inbox",
        "camel.redlock.acknowledged",
        "camel.cluster.redlock.acknowledged.inbox"
    })
    void aSlipInAnAcknowledgementIsSentToItsOwnPrefix(String typed, CapturedOutput log) {
        application
                .withPropertyValues(typed + "=pre-move")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(log.getAll()).containsPattern(typed + " .* camel.redlock.acknowledged.ROUTE");
    }

    static final class Settings {
        Settings(@Value("${camel.redlock.wait:1s}") String wait) {}
    }

    @Test
    void aShortPrefixIsRightIfSomethingReadsIt(CapturedOutput log) {
        withVariables(Map.of("CAMEL_REDLOCK_PASSWORD", "sesame", "CAMEL_REDLOCK_ACKNOWLEDGED_INBOX", "pre-move"))
                .withPropertyValues(
                        "camel.redlock.acknowledged.auditNotes[0]=open-groups",
                        "camel.redlock.acknowledged[my.route]=open-groups",
                        "camel.redlock.nodes=embedded",
                        "camel.cluster.redlock.nodes=${camel.redlock.nodes}",
                        "camel.cluster.redlock.password={{camel.redlock.password}}",
                        "camel.redlock.wait=5s",
                        "camel.redlock.jta-timeout=5m",
                        "camel.redlock.node=unread")
                .withBean(Settings.class)
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(log.getAll()).containsOnlyOnce("has no effect").contains("camel.redlock.node has no effect");
    }

    @Test
    void aSourceThatCannotDecryptAnUnusedSecretDoesNotStopTheStart(CapturedOutput log) {
        MapPropertySource encrypted = new MapPropertySource("encrypted", Map.of("unused.secret", "ENC(x)")) {
            @Override
            public Object getProperty(String name) {
                if (containsProperty(name)) {
                    throw new IllegalStateException("wrong key");
                }
                return super.getProperty(name);
            }
        };

        application
                .withInitializer(
                        context -> context.getEnvironment().getPropertySources().addLast(encrypted))
                .withPropertyValues("camel.redlock.node=unread")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(log.getAll()).contains("camel.redlock.node has no effect");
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            partitions.land: [se, no, dk]    | partitions.land[1] from no to false
            partitions.store: [1, 007]       | partitions.store[1] from 007 to 7
            partitions: {store: [010]}       | partitions.store[0] from 010 to 8
            partitions.store: 010 # ten      | partitions.store from 010 to 8
            partitions.release: [&new 1.10]  | partitions.release[0] from 1.10 to 1.1
            clusterId: off                   | clusterid from off to false
            password: 0123456                | password into a number or a boolean
            """)
    void warnsOfTextThatYamlHasChanged(String line, String warning, CapturedOutput log) throws IOException {
        withYaml(line).run(context -> assertThat(context).hasNotFailed());

        assertThat(log.getAll())
                .containsOnlyOnce("YAML has changed")
                .contains("camel.cluster.redlock." + warning + ". Put the value in quotes")
                .doesNotContain("123456", "42798");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "partitions.land: [se, 'no', \"007\"]",
                "partitions.store: [1, 20, true, 1.5]",
                "partitions.shard: 30",
                "password: 1234",
                "balance: yes",
                "drift-factor: 0.010"
            })
    void acceptsTextThatYamlKeepsAndOtherTypes(String line, CapturedOutput log) throws IOException {
        withYaml(line).run(context -> assertThat(context).hasNotFailed());

        assertThat(log.getAll()).doesNotContain("YAML has changed");
    }

    private ApplicationContextRunner withYaml(String line) throws IOException {
        byte[] file = ("camel.cluster.redlock:\r\n  " + line + "\r\n").getBytes(StandardCharsets.UTF_8);
        List<PropertySource<?>> yaml =
                new YamlPropertySourceLoader().load("application.yaml", new ByteArrayResource(file));
        return application.withInitializer(
                context -> yaml.forEach(context.getEnvironment().getPropertySources()::addFirst));
    }

    private ApplicationContextRunner withVariables(Map<String, Object> variables) {
        return application.withInitializer(context -> context.getEnvironment()
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables)));
    }
}
