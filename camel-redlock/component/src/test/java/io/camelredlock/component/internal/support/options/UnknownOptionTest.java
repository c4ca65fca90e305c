// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import static io.camelredlock.component.fixture.DeadNodes.dead;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.internal.setup.BeanConfigurer;
import io.camelredlock.component.internal.setup.PropertiesAndEnvironment;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.camel.CamelContext;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.main.Main;
import org.apache.camel.support.PropertyBindingSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UnknownOptionTest {

    @ParameterizedTest
    @CsvSource({
        "pasword, password",
        "passwd, password",
        "tttl, ttl",
        "node, nodes",
        "host, nodes",
        "redis-url, nodes",
        "ssl.enabled, nodes",
        "db, database",
        "prefix, key-prefix",
        "resign-when-idel, resign-when-idle",
        "timout, timeout",
        "health-mode, health-check-mode",
        "camel.cluster.redlock.take-ovr, takeover",
        "CAMEL_COMPONENT_REDLOCK_NODE_TIMOUT, node-timeout",
        "max-hold, 'max-ttl, but you can set this one for each lock'"
    })
    void namesTheNearestOption(String typed, String nearest) {
        assertThat(UnknownOption.describe(typed, new BeanConfigurer.OfService().names()))
                .startsWith(typed + " is not an option. The nearest option is " + nearest);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "resignWhenStuck",
                "camel.cluster.redlock.resign-when-stuck",
                "CAMEL_CLUSTER_REDLOCK_RESIGNWHENSTUCK"
            })
    void sendsResignWhenStuckToThePolicy(String typed) {
        assertThat(UnknownOption.describe(typed, new BeanConfigurer.OfService().names()))
                .contains(typed, "RedlockLeadershipPolicy")
                .doesNotContain("resign-when-idle");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stopConsumerFirst",
                "camel.cluster.redlock.stop-consumer-first",
                "CAMEL_CLUSTER_REDLOCK_STOPCONSUMERFIRST"
            })
    void sendsStopConsumerFirstToThePolicy(String typed) {
        assertThat(UnknownOption.describe(typed, new BeanConfigurer.OfService().names()))
                .contains(typed, "Set stopConsumerFirst on the RedlockLeadershipPolicy")
                .doesNotContain("nearest");
    }

    @ParameterizedTest
    @ValueSource(strings = {"camel.cluster.redlock.", "camel.component.redlock."})
    void camelMainStopsAndNamesTheNearestOption(String prefix) {
        Main main = new Main();
        main.addInitialProperty(prefix + "nodes", dead(1));
        main.addInitialProperty(prefix + "pasword", "x");
        try {
            assertThatThrownBy(main::start)
                    .hasStackTraceContaining("pasword is not an option. The nearest option is password");
        } finally {
            main.stop();
        }
    }

    @Test
    void refusesAMisspeltVariableWithoutItsValue() throws Exception {
        Map<String, String> variables = Map.of("CAMEL_CLUSTER_REDLOCK_URL", "redis://:sesame@" + dead(1));
        try (CamelContext context = new DefaultCamelContext()) {
            assertThatThrownBy(new PropertiesAndEnvironment(context, variables, new Properties())::service)
                    .hasMessageContaining("camel.cluster.redlock.url is not an option. The nearest option is nodes")
                    .hasMessageNotContaining("sesame")
                    .hasNoCause();
        }
    }

    /** Camel ignores an unknown option of a bean unless the binding is mandatory. */
    @Test
    @Tag("camel-contract")
    void aBeanRefusesAnUnknownOption() throws Exception {
        try (CamelContext context = new DefaultCamelContext()) {
            context.start();

            assertThatThrownBy(() -> PropertyBindingSupport.bindProperties(
                            context, new RedlockPolicy(), new HashMap<>(Map.of("maxHolt", "1h"))))
                    .hasStackTraceContaining("maxHolt is not an option. The nearest option is max-hold");
        }
    }

    @Test
    void sparesTheVariablesThatKubernetesSetsForAService() throws Exception {
        Map<String, String> variables = Map.of(
                "CAMEL_CLUSTER_REDLOCK_NODES", dead(1),
                "CAMEL_CLUSTER_REDLOCK_SERVICE_HOST", "10.0.0.7",
                "CAMEL_CLUSTER_REDLOCK_SERVICE_PORT", "6379",
                "CAMEL_CLUSTER_REDLOCK_PORT", "tcp://10.0.0.7:6379",
                "CAMEL_CLUSTER_REDLOCK_PORT_6379_TCP_ADDR", "10.0.0.7");
        try (CamelContext context = new DefaultCamelContext()) {
            assertThat(new PropertiesAndEnvironment(context, variables, new Properties()).service())
                    .isPresent();
        }
    }

    /** Without its fail-fast mode, Camel swallows a refusal and drops all later options of that object. */
    @ParameterizedTest
    @CsvSource({
        "camel.component.redlock.pool-size, poolSize is not an option",
        "camel.component.redlock.address-lag, has no unit",
        "camel.beans.orders.processorName, processorName is not an option",
        "camel.beans.orders.retention, has no unit"
    })
    @Tag("camel-contract")
    void aRefusalStopsCamelMainWithoutFailFast(String key, String refusal) {
        Main main = new Main();
        main.addInitialProperty("camel.main.autoConfigurationFailFast", "false");
        main.addInitialProperty("camel.beans.orders", "#class:" + RedlockIdempotentRepository.class.getName());
        main.addInitialProperty(key, "10");
        try {
            assertThatThrownBy(main::start).hasStackTraceContaining(refusal);
        } finally {
            main.stop();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"camel.component.*.?queueSize", "camel.component.redlock.?queue-size"})
    @Tag("camel-contract")
    void anUnknownOptionInCamelsOptionalFormIsSkipped(String key) {
        Main main = new Main();
        main.addInitialProperty(key, "5");
        main.addInitialProperty("camel.component.redlock.ttl", "15s");
        try {
            main.start();

            RedlockComponent component = main.getCamelContext().getComponent("redlock", RedlockComponent.class);
            assertThat(component.getConfiguration().getTtl()).isEqualTo(15_000);
        } finally {
            main.stop();
        }
    }
}
