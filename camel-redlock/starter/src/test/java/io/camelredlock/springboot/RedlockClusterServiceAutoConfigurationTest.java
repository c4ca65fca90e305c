// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.core.Takeover;
import io.camelredlock.jedis.WireProtocol;
import java.util.Map;
import org.apache.camel.CamelContext;
import org.apache.camel.spring.boot.CamelAutoConfiguration;
import org.apache.camel.support.jsse.SSLContextParameters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

final class RedlockClusterServiceAutoConfigurationTest {

    private static final String PREFIX = "camel.cluster.redlock.";

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(RedlockClusterServiceAutoConfiguration.class));

    @Test
    void withoutNodesThereIsNoService() {
        application.run(context -> assertThat(context).doesNotHaveBean(RedlockClusterService.class));
    }

    @Test
    void createsAServiceFromOneValueOrAList() {
        application
                .withPropertyValues("camel.cluster.redlock.nodes=r1:6379,r2:6379")
                .run(context -> assertThat(
                                context.getBean(RedlockClusterService.class).getNodes())
                        .isEqualTo("r1:6379,r2:6379"));
        application
                .withPropertyValues("camel.cluster.redlock.nodes[0]=r1:6379", "camel.cluster.redlock.nodes[1]=r2:6379")
                .run(context -> assertThat(
                                context.getBean(RedlockClusterService.class).getNodes())
                        .isEqualTo("r1:6379,r2:6379"));
    }

    @Test
    void createsNoServiceWhenDisabled() {
        application
                .withPropertyValues("camel.cluster.redlock.nodes=r1:6379", "camel.cluster.redlock.enabled=false")
                .run(context -> assertThat(context).doesNotHaveBean(RedlockClusterService.class));
    }

    @Test
    void theApplicationsOwnServiceWins() {
        RedlockClusterService own = new RedlockClusterService();
        application
                .withPropertyValues("camel.cluster.redlock.nodes=r1:6379")
                .withBean(RedlockClusterService.class, () -> own)
                .run(context ->
                        assertThat(context.getBean(RedlockClusterService.class)).isSameAs(own));
    }

    @Test
    void keepsTheServicesDefaults() {
        RedlockClusterService defaults = new RedlockClusterService();
        defaults.setNodes("r1:6379");
        application
                .withPropertyValues("camel.cluster.redlock.nodes=r1:6379")
                .run(context -> assertThat(context.getBean(RedlockClusterService.class))
                        .usingRecursiveComparison()
                        .comparingOnlyFields("configuration", "resignWhenIdle", "resignWhenFailing")
                        .isEqualTo(defaults));
    }

    @Test
    void bindsAndChecksResignWhenFailing() {
        application
                .withPropertyValues(PREFIX + "nodes=r1:6379", PREFIX + "resign-when-failing=30s")
                .run(context -> assertThat(
                                context.getBean(RedlockClusterService.class).getResignWhenFailing())
                        .isEqualTo(30_000));
        application
                .withPropertyValues(PREFIX + "nodes=r1:6379", PREFIX + "resign-when-failing=1s")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("resignWhenFailing 1000 must be 0 or at least"));
    }

    @Test
    void bindsIdOrderAndAttributes() {
        application
                .withPropertyValues(
                        PREFIX + "nodes=r1:6379", PREFIX + "id=mine", PREFIX + "order=7", PREFIX + "attributes.zone=a")
                .run(context -> assertThat(context.getBean(RedlockClusterService.class))
                        .returns("mine", RedlockClusterService::getId)
                        .returns(7, RedlockClusterService::getOrder)
                        .returns(Map.of("zone", "a"), RedlockClusterService::getAttributes));
    }

    @ParameterizedTest
    @ValueSource(strings = {"#tls", "#bean:tls", "tls"})
    void looksUpTlsSettingsByBeanName(String reference) {
        SSLContextParameters tls = new SSLContextParameters();
        application
                .withBean("tls", SSLContextParameters.class, () -> tls)
                .withPropertyValues(PREFIX + "nodes=rediss://r1:6379", PREFIX + "ssl-context-parameters=" + reference)
                .run(context -> assertThat(
                                context.getBean(RedlockClusterService.class).getSslContextParameters())
                        .isSameAs(tls));
    }

    @ParameterizedTest
    @CsvSource({"details-only, Strict, resp-3", "DETAILS_ONLY, STRICT, RESP3", "detailsonly, strict, Resp3"})
    void acceptsRelaxedEnumSpellings(String healthCheckMode, String takeover, String protocol) {
        application
                .withPropertyValues(
                        PREFIX + "nodes=r1:6379",
                        PREFIX + "health-check-mode=" + healthCheckMode,
                        PREFIX + "takeover=" + takeover,
                        PREFIX + "protocol=" + protocol)
                .run(context -> assertThat(context.getBean(RedlockClusterService.class))
                        .returns("detailsOnly", RedlockClusterService::getHealthCheckMode)
                        .returns(Takeover.STRICT, RedlockClusterService::getTakeover)
                        .returns(WireProtocol.RESP3, RedlockClusterService::getProtocol));
    }

    @ParameterizedTest
    @ValueSource(strings = {"confirmed", "CONFIRMED"})
    void theFormerModeConfirmedFailsTheStartAndNamesThePreset(String takeover) {
        application
                .withPropertyValues(PREFIX + "nodes=r1:6379", PREFIX + "takeover=" + takeover)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("preset=failover"));
    }

    @Test
    void emptyHealthCheckModeIsUnset() {
        application
                .withPropertyValues(PREFIX + "nodes=r1:6379", PREFIX + "health-check-mode=")
                .run(context -> assertThat(context.getBean(RedlockClusterService.class))
                        .returns("startup", RedlockClusterService::getHealthCheckMode));
    }

    @Test
    void disablingAlsoCoversSystemProperties() {
        System.setProperty(PREFIX + "nodes", "r1:6379");
        try {
            application
                    .withConfiguration(AutoConfigurations.of(CamelAutoConfiguration.class))
                    .withPropertyValues(PREFIX + "enabled=false")
                    .run(context -> assertThat(
                                    context.getBean(CamelContext.class).hasServices(RedlockClusterService.class))
                            .isEmpty());
        } finally {
            System.clearProperty(PREFIX + "nodes");
        }
    }
}
