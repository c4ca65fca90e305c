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
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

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
        "camel.cluster.redlock.ssl.enabled, 'nodes, which takes host:port or a URL such as rediss://'",
        "CAMEL_CLUSTER_REDLOCK_PORT, nodes",
        "CAMEL_CLUSTER_REDLOCK_PASWORD, password",
        "CAMEL_COMPONENT_REDLOCK_NODE_TIMOUT, node-timeout"
    })
    void refusesAnUnknownOptionAndNamesTheNearest(String typed, String nearest) {
        assertThat(refusalOf(with(typed, "sesame")))
                .containsOnlyOnce(typed + " is not an option. The nearest option is " + nearest)
                .doesNotContain("sesame");
    }

    @Test
    void namesThePropertyForAShortPrefixAndThePlaceForAnOptionOfOneLock() {
        assertThat(refusalOf(with("CAMEL_REDLOCK_PASSWORD", "sesame")
                        .withPropertyValues("camel.redlock.ttl=5s", "camel.cluster.redlock.hold-until-commit=false")))
                .containsOnlyOnce("camel.redlock.ttl is not an option. Write camel.cluster.redlock.ttl")
                .contains("Write CAMEL_CLUSTER_REDLOCK_PASSWORD")
                .containsPattern("hold-until-commit is not an option.*on the redlock: endpoint")
                .doesNotContain("sesame");
        assertThat(refusalOf(with("camel.redlock.timeout", "5s").withPropertyValues("camel.component.redlock.nodes=a")))
                .contains("Write camel.component.redlock.timeout");
    }

    @ParameterizedTest
    @CsvSource({
        "camel.redlock.acknowledge.inbox",
        "camel.redlock.aknowledged.inbox",
        "camel.redlock.acknowledged",
        "camel.cluster.redlock.acknowledged.inbox"
    })
    void aSlipInAnAcknowledgementIsSentToItsOwnPrefix(String typed) {
        assertThat(refusalOf(with(typed, "pre-move"))).containsPattern(typed + " .* camel.redlock.acknowledged.ROUTE");
    }

    @Test
    void acceptsThePropertiesThatHaveTheShortPrefix() {
        withVariables(Map.of("CAMEL_REDLOCK_JTA_TIMEOUT", "5m", "CAMEL_REDLOCK_ACKNOWLEDGED_INBOX", "pre-move"))
                .withPropertyValues(
                        "camel.redlock.acknowledged.auditNotes[0]=open-groups",
                        "camel.redlock.acknowledged[my.route]=open-groups",
                        "camel.redlock.jta-timeout=5m")
                .run(context -> assertThat(context).hasNotFailed());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"CAMEL_REDLOCK", "CAMEL_CLUSTER_REDLOCK", "CAMEL_COMPONENT_REDLOCK", "CAMEL_REDLOCK_REDIS_0"})
    void sparesTheVariablesThatKubernetesSetsForAService(String service) {
        withVariables(Stream.of(
                                "SERVICE_HOST",
                                "SERVICE_PORT",
                                "SERVICE_PORT_TCP_REDIS",
                                "PORT",
                                "PORT_6379_TCP",
                                "PORT_6379_TCP_PROTO",
                                "PORT_6379_TCP_PORT",
                                "PORT_6379_TCP_ADDR")
                        .collect(Collectors.toMap(name -> service + "_" + name, name -> "6379")))
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void aSourceThatCannotDecryptAnUnusedSecretDoesNotStopTheStart() {
        MapPropertySource encrypted = new MapPropertySource("encrypted", Map.of("unused.secret", "ENC(x)")) {
            @Override
            public @Nullable Object getProperty(String name) {
                if (containsProperty(name)) {
                    throw new IllegalStateException("wrong key");
                }
                return super.getProperty(name);
            }
        };

        application
                .withInitializer(
                        context -> context.getEnvironment().getPropertySources().addLast(encrypted))
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void acceptsEveryOptionInEverySpelling() throws Exception {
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
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            partitions.land: [se, no, dk]    | partitions.land[1]
            partitions.release: [&new 1.10]  | partitions.release[0]
            clusterId: off                   | clusterId
            password: 0123456                | password
            key-prefix: 1_000                | key-prefix
            partitions.store: [7, &old 010]  | partitions.store[1]
            password: 123456e2               | password
            """)
    void refusesTextThatYamlHasChanged(String line, String name) throws IOException {
        assertThat(refusalOf(withYaml(line)))
                .containsOnlyOnce("camel.cluster.redlock." + name + " takes a text")
                .doesNotContain("23456");
    }

    @ParameterizedTest
    @CsvSource({"timeout, 1:30", "timeout, 30:00", "max-ttl, 1:00:00"})
    void refusesMinutesAndSecondsThatYamlHasAddedUp(String option, String time) throws IOException {
        assertThat(refusalOf(withYaml(option + ": " + time)))
                .containsOnlyOnce("camel.cluster.redlock." + option + " takes a duration")
                .contains("1m30s");
    }

    /** Camel may create the component as late as for its first exchange. */
    @Test
    void refusesSecondsWithoutAUnitBeforeTheComponentExists() {
        with("camel.component.redlock.max-ttl", "30")
                .withConfiguration(AutoConfigurations.of(RedlockComponentAutoConfiguration.class))
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("maxTtl: '30' has no unit"));
    }

    @Test
    void refusesSecondsWithoutAUnitFromEverySource() throws IOException {
        for (ApplicationContextRunner mistaken : List.of(
                withYaml("timeout: 30"),
                with("camel.cluster.redlock.timeout", "${shop.wait:30}"),
                with("CAMEL_CLUSTER_REDLOCK_TIMEOUT", "30"))) {
            mistaken.withConfiguration(AutoConfigurations.of(RedlockClusterServiceAutoConfiguration.class))
                    .withPropertyValues("camel.cluster.redlock.nodes=embedded")
                    .run(context ->
                            assertThat(context).getFailure().hasStackTraceContaining("timeout: '30' has no unit"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "timeout: 5_000",
                "partitions.land: [se, 'no', \"007\"]",
                "partitions.store: [1, 20]",
                "partitions.shard: 30",
                "password: 1234",
                "password: 0 # none",
                "database: 010",
                "balance: yes",
                "drift-factor: 0.010"
            })
    void acceptsTextThatYamlKeepsAndOtherTypes(String line) throws IOException {
        withYaml(line).run(context -> assertThat(context).hasNotFailed());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "attributes: {}",
                "partitions: {}",
                "ttl: 5s\ncamel.redlock.acknowledged: {}",
                "ttl: 5s\ncamel.redlock.acknowledged:"
            })
    void acceptsAnEmptyMap(String lines) throws IOException {
        withYaml(lines)
                .withConfiguration(AutoConfigurations.of(RedlockClusterServiceAutoConfiguration.class))
                .withPropertyValues("camel.cluster.redlock.nodes=embedded")
                .run(context -> assertThat(context).hasSingleBean(RedlockClusterService.class));
    }

    private static String refusalOf(ApplicationContextRunner mistaken) {
        StringBuilder message = new StringBuilder();
        mistaken.run(context -> {
            assertThat(context).hasFailed();
            message.append(context.getStartupFailure());
        });
        return message.toString();
    }

    private ApplicationContextRunner with(String name, String value) {
        return name.startsWith("CAMEL")
                ? withVariables(Map.of(name, value))
                : application.withPropertyValues(name + "=" + value);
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
