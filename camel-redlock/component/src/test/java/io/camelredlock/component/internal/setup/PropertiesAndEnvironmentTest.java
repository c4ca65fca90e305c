// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.setup;

import static io.camelredlock.component.fixture.DeadNodes.dead;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.fixture.CamelRelease;
import io.camelredlock.component.internal.support.options.CapturedLog;
import io.camelredlock.jedis.WireProtocol;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import javax.net.ssl.HostnameVerifier;
import org.apache.camel.CamelContext;
import org.apache.camel.main.Main;
import org.apache.camel.main.MainHelper;
import org.apache.camel.support.jsse.SSLContextParameters;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cluster services that camel-main applications describe without code. */
@Isolated("sets system properties")
@Tag("camel-contract")
final class PropertiesAndEnvironmentTest {

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    private final Main main = new Main();

    /** From 4.22 on, Camel Main creates the service itself. */
    static boolean weReadTheProperties() {
        return !CamelRelease.isAtLeast("4.22");
    }

    @AfterEach
    void stopMain() {
        main.stop();
    }

    private CamelContext started(Map<String, String> properties) throws Exception {
        properties.keySet().stream()
                .filter(key -> key.matches("(?i).*[.]nodes"))
                .forEach(key -> main.addInitialProperty(key.replaceFirst("(?i)nodes$", "key-prefix"), "redlock:"));
        properties.forEach(main::addInitialProperty);
        main.start();
        return main.getCamelContext();
    }

    private static RedlockClusterService serviceOf(CamelContext context) {
        return Objects.requireNonNull(context.hasService(RedlockClusterService.class));
    }

    @Test
    void propertiesAloneMakeAClusterService() throws Exception {
        RedlockClusterService service = serviceOf(
                started(Map.of("camel.cluster.redlock.nodes", dead(1, 2, 3), "camel.cluster.redlock.ttl", "5s")));

        assertThat(service.isStarted()).isTrue();
        assertThat(service.getNodes()).isEqualTo(dead(1, 2, 3));
        assertThat(service.getTtl()).isEqualTo(5_000);
    }

    @Test
    void presetReachesTheEngine() throws Exception {
        RedlockClusterService service = serviceOf(started(Map.of(
                "camel.cluster.redlock.nodes", dead(1),
                "camel.cluster.redlock.preset", "failover",
                "camel.cluster.redlock.takeover", "guarded")));

        assertThat(service.redlock().options().extendPeriod()).hasSeconds(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " "})
    void emptyHealthCheckModeIsUnset(String empty) throws Exception {
        CamelContext context = started(Map.of(
                "camel.cluster.redlock.nodes", dead(1),
                "camel.cluster.redlock.preset", empty,
                "camel.cluster.redlock.health-check-mode", empty));

        assertThat(serviceOf(context).getHealthCheckMode()).isEqualTo("startup");
    }

    @Test
    void everyPropertyArrivesInEitherSpelling() throws Exception {
        SSLContextParameters tls = new SSLContextParameters();
        main.bind("tls", tls);
        RedlockClusterService service = serviceOf(started(Map.ofEntries(
                Map.entry("camel.cluster.redlock.nodes", "rediss://" + dead(1)),
                Map.entry("camel.cluster.redlock.id", "mine"),
                Map.entry("camel.cluster.redlock.address-lag", "1h30m"),
                Map.entry("camel.cluster.redlock.order", "7"),
                Map.entry("camel.cluster.redlock.attributes.zone", "a"),
                Map.entry("camel.cluster.redlock.username", "camel"),
                Map.entry("camel.cluster.redlock.password", "secret"),
                Map.entry("camel.cluster.redlock.database", "2"),
                Map.entry("camel.cluster.redlock.client-name", "orders"),
                Map.entry("camel.cluster.redlock.protocol", "resp3"),
                Map.entry("camel.cluster.redlock.clusterId", "blue"),
                Map.entry("camel.cluster.redlock.key-prefix", "app:"),
                Map.entry("camel.cluster.redlock.max-ttl", "30000"),
                Map.entry("camel.cluster.redlock.nodeTimeout", "300ms"),
                Map.entry("camel.cluster.redlock.ssl-context-parameters", "#tls"),
                Map.entry("camel.cluster.redlock.health-check-mode", "detailsOnly"))));

        assertThat(service)
                .returns("mine", RedlockClusterService::getId)
                .returns(5_400_000L, read -> read.getConfiguration().getAddressLag())
                .returns(7, RedlockClusterService::getOrder)
                .returns(Map.of("zone", "a"), RedlockClusterService::getAttributes)
                .returns("camel", RedlockClusterService::getUsername)
                .returns("secret", RedlockClusterService::getPassword)
                .returns(2, RedlockClusterService::getDatabase)
                .returns("orders", RedlockClusterService::getClientName)
                .returns(WireProtocol.RESP3, RedlockClusterService::getProtocol)
                .returns("blue", RedlockClusterService::getClusterId)
                .returns("app:", RedlockClusterService::getKeyPrefix)
                .returns(30_000L, RedlockClusterService::getMaxTtl)
                .returns(300L, RedlockClusterService::getNodeTimeout)
                .returns(tls, RedlockClusterService::getSslContextParameters)
                .returns("detailsOnly", RedlockClusterService::getHealthCheckMode);
    }

    @Test
    void serviceAndComponentTakeAHostnameVerifier() throws Exception {
        HostnameVerifier verifier = (host, session) -> false;
        main.bind("verifier", verifier);

        CamelContext context = started(Map.of(
                "camel.cluster.redlock.nodes", "rediss://" + dead(1),
                "camel.cluster.redlock.hostname-verifier", "#verifier",
                "camel.component.redlock.hostname-verifier", "#bean:verifier"));

        assertThat(List.of(
                        serviceOf(context).getConfiguration(),
                        context.getComponent("redlock", RedlockComponent.class).getConfiguration()))
                .extracting(RedlockConfiguration::getHostnameVerifier)
                .containsExactly(verifier, verifier);
    }

    @Test
    void aSystemPropertyIsEnoughAndComesBeforeAFile() throws Exception {
        System.setProperty("camel.cluster.redlock.node-timeout", "200");
        System.setProperty("camel.cluster.redlock.nodes", dead(4));
        try {
            RedlockClusterService service = serviceOf(started(Map.of("camel.cluster.redlock.nodes", dead(1))));

            assertThat(service.getNodes()).isEqualTo(dead(4));
            assertThat(service.getNodeTimeout()).isEqualTo(200);
        } finally {
            System.clearProperty("camel.cluster.redlock.nodes");
            System.clearProperty("camel.cluster.redlock.node-timeout");
        }
    }

    @Test
    @EnabledIf("weReadTheProperties")
    void variablesOverrideOnlyFiles() throws Exception {
        CamelContext context = started(Map.of("camel.cluster.redlock.ttl", "5s"));
        Map<String, String> environment = Map.of(
                "CAMEL_CLUSTER_REDLOCK_NODES", dead(1),
                "CAMEL_CLUSTER_REDLOCK_TTL", "6s",
                "CAMEL_CLUSTER_REDLOCK_NODE_TIMEOUT", "100");
        Properties system = new Properties();
        system.setProperty("camel.cluster.redlock.nodeTimeout", "200");

        RedlockClusterService service = new PropertiesAndEnvironment(context, environment, system)
                .service()
                .orElseThrow();

        assertThat(service.getNodes()).isEqualTo(dead(1));
        assertThat(service.getTtl()).isEqualTo(6_000);
        assertThat(service.getNodeTimeout()).isEqualTo(200);
    }

    @Test
    void takesVariablesThatQuarkusAlsoListsWithDots() throws Exception {
        Map<String, String> environment = Map.of(
                "CAMEL_CLUSTER_REDLOCK_KEY_PREFIX", "shop:",
                "CAMEL_CLUSTER_REDLOCK_PARTITIONS_BIG_SHARD", "3",
                "CAMEL_CLUSTER_REDLOCK_ATTRIBUTES_DATA_CENTER", "north");

        RedlockClusterService service =
                serviceFrom(environment, "key.prefix=shop:", "partitions.big.shard=3", "attributes.data.center=north");

        assertThat(service)
                .returns("shop:", RedlockClusterService::getKeyPrefix)
                .returns(Map.of("big-shard", "3"), RedlockClusterService::getPartitions)
                .returns(Map.of("data-center", "north"), RedlockClusterService::getAttributes);
    }

    @Test
    void aVariableFromTheEnvFileOfQuarkusOverridesAProperty() throws Exception {
        RedlockClusterService service =
                serviceFrom(Map.of(), "keyPrefix=file:", "key.prefix=shop:", "max.ttl=30s", "maxTtl=40s");

        assertThat(service.getKeyPrefix()).isEqualTo("shop:");
        assertThat(service.getMaxTtl()).isEqualTo(30_000);
    }

    @Test
    void readsOnceAListThatQuarkusListsTwice() throws Exception {
        RedlockClusterService service = serviceFrom(
                Map.of(),
                "partitions.land=se,no",
                "partitions.land[0]=se",
                "partitions.land[1]=no",
                "partitions.store=4711",
                "partitions.store[0]=4711",
                "partitions.one=1-3",
                "partitions.one[0]=1-3");

        assertThat(service.getPartitions()).isEqualTo(Map.of("land", "se,no", "store", "4711,", "one", "1-3"));
    }

    @Test
    void aVariableReplacesThePartitionsOfATemplateInAnySpelling() throws Exception {
        RedlockClusterService service = serviceFrom(
                Map.of("CAMEL_CLUSTER_REDLOCK_PARTITIONS_BIG_SHARD", "c"),
                "partitions.bigShard[0]=a",
                "partitions.bigShard[1]=b",
                "partitions.other[0]=d");

        assertThat(service.getPartitions()).isEqualTo(Map.of("big-shard", "c", "other[0]", "d"));
    }

    /** The context gets the properties after its start, so that it makes no service of them itself. */
    private RedlockClusterService serviceFrom(Map<String, String> environment, String... listed) throws Exception {
        CamelContext context = started(Map.of());
        Properties properties = new Properties();
        properties.setProperty("camel.cluster.redlock.nodes", dead(1));
        Stream.of(listed)
                .map(line -> line.split("=", 2))
                .forEach(line -> properties.setProperty("camel.cluster.redlock." + line[0], line[1]));
        context.getPropertiesComponent().setOverrideProperties(properties);
        return new PropertiesAndEnvironment(context, environment, new Properties())
                .service()
                .orElseThrow();
    }

    @Test
    void attributesAndPartitionsComeFromPropertiesAndVariables() throws Exception {
        CamelContext context = started(Map.of());
        Properties system = new Properties();
        system.setProperty("camel.cluster.redlock.partitions.my-Tenant", "a,b");
        Map<String, String> environment = Map.of(
                "CAMEL_CLUSTER_REDLOCK_NODES",
                dead(1),
                "CAMEL_CLUSTER_REDLOCK_PARTITIONS_SHARD",
                "3",
                "CAMEL_CLUSTER_REDLOCK_ATTRIBUTES_DATA_CENTER",
                "north");

        RedlockClusterService service = new PropertiesAndEnvironment(context, environment, system)
                .service()
                .orElseThrow();

        assertThat(service.getAttributes()).isEqualTo(Map.of("data-center", "north"));
        assertThat(service.getPartitions()).isEqualTo(Map.of("my-Tenant", "a,b", "shard", "3"));
    }

    @Test
    @EnabledIf("weReadTheProperties")
    void aBeanOfTheRegistryWinsAndIsAddedOnce() throws Exception {
        RedlockClusterService bean = new RedlockClusterService();
        bean.setNodes(dead(1));
        bean.setKeyPrefix("redlock:");
        main.bind("cluster", bean);
        CamelContext context = started(Map.of("camel.cluster.redlock.nodes", dead(2)));

        assertThat(context.hasServices(RedlockClusterService.class)).containsExactly(bean);
    }

    @Test
    void aBeanDescribedByPropertiesBecomesAService() throws Exception {
        CamelContext context = started(Map.of(
                "camel.beans.cluster",
                "#class:io.camelredlock.component.RedlockClusterService",
                "camel.beans.cluster.nodes",
                dead(1)));

        assertThat(serviceOf(context).getNodes()).isEqualTo(dead(1));
    }

    static Stream<Map<String, String>> nothingUseful() {
        return Stream.of(
                Map.of(),
                Map.of("camel.cluster.redlock.ttl", "5s"),
                Map.of("camel.cluster.redlock.password", "{{undefined}}"),
                Map.of("camel.cluster.redlock.nodes", dead(1), "camel.cluster.redlock.enabled", "false"));
    }

    @ParameterizedTest
    @MethodSource("nothingUseful")
    @EnabledIf("weReadTheProperties")
    void thereIsNoServiceWithoutNodesOrIfItIsSwitchedOff(Map<String, String> properties) throws Exception {
        assertThat(started(properties).hasServices(RedlockClusterService.class)).isEmpty();
    }

    @Test
    @EnabledIf("weReadTheProperties")
    void anUnreadableSwitchStopsTheApplication() {
        assertThatThrownBy(() -> started(
                        Map.of("camel.cluster.redlock.nodes", dead(1), "camel.cluster.redlock.enabled", "\"true\"")))
                .hasStackTraceContaining("enabled \"true\" must be true or false");
    }

    @Test
    void aMisspelledOptionStopsTheApplicationAndIsNamed() {
        assertThatThrownBy(() ->
                        started(Map.of("camel.cluster.redlock.nodes", dead(1), "camel.cluster.redlock.tttl", "5s")))
                .hasStackTraceContaining("tttl");
    }

    @Test
    void namesMisspelledNodes() {
        assertThatThrownBy(() -> started(Map.of("camel.cluster.redlock.node", dead(1))))
                .satisfies(refusal -> assertThat(Throwables.getStackTrace(refusal))
                        .containsAnyOf("node is not an option. The nearest option is nodes", "node=" + dead(1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"5S", "5 s", "PT5S"})
    void acceptsUnitsAndAnyCase(String ttl) throws Exception {
        RedlockClusterService service =
                serviceOf(started(Map.of("camel.cluster.redlock.NODES", dead(1), "camel.cluster.redlock.ttl", ttl)));

        assertThat(service.getNodes()).isEqualTo(dead(1));
        assertThat(service.getTtl()).isEqualTo(5_000);
    }

    @Test
    void optionsOfABeanMayBeWrittenInAnyCase() throws Exception {
        CamelContext context = started(Map.of(
                "camel.beans.cluster",
                "#class:io.camelredlock.component.RedlockClusterService",
                "camel.beans.cluster.NODES",
                dead(1)));

        assertThat(serviceOf(context).getNodes()).isEqualTo(dead(1));
    }

    @Test
    void namesAnUnreadableDuration() {
        assertThatThrownBy(() -> started(
                        Map.of("camel.cluster.redlock.nodes", dead(1), "camel.cluster.redlock.node-timeout", "fast")))
                .hasStackTraceContaining("nodeTimeout: 'fast' is not a duration")
                .hasStackTraceContaining("PT5S");
    }

    @ParameterizedTest
    @ValueSource(strings = {"camel.cluster.redlock.", "camel.component.redlock."})
    void theStartupSummaryMasksTheSentinelPassword(String prefix) throws Exception {
        String key = prefix + "sentinel-password";
        CamelContext context =
                started(Map.of(prefix + "nodes", "redis-sentinel://" + dead(1) + "#main", key, "secret"));

        assertThat(MainHelper.containsSensitive(context, key, "secret")).isTrue();
    }

    @Test
    void aWrongValueStopsTheApplicationWithTheRule() {
        assertThatThrownBy(() -> started(Map.of(
                        "camel.cluster.redlock.nodes", dead(1, 1), "camel.cluster.redlock.password", "very-secret")))
                .hasStackTraceContaining("each server counts only once")
                .satisfies(refusal -> assertThat(refusal.toString()).doesNotContain("very-secret"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"camel.cluster.redlock.preset", "camel.component.redlock.preset"})
    void refusesAPropertyBehindAByteOrderMark(String key, @TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("app.properties"), "\uFEFF" + key + " = failover\r\n");
        main.setPropertyPlaceholderLocations("file:" + file);

        assertThatThrownBy(() -> started(Map.of("camel.cluster.redlock.nodes", dead(1))))
                .hasStackTraceContaining(key + ": save its file without a byte order mark");
    }
}
