// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.support.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.setup.PropertiesAndEnvironment;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.CamelContext;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.spi.PropertiesSource;
import org.apache.camel.support.PropertyBindingSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The options of Camel's properties component change how it answers for a property that is not set. */
@Tag("camel-contract")
final class PropertiesComponentIT {

    static final List<Map<String, Object>> OPTIONS = List.of(
            Map.of("ignoreMissingProperty", true),
            Map.of("defaultFallbackEnabled", false),
            Map.of("ignoreMissingProperty", true, "defaultFallbackEnabled", false, "nestedPlaceholder", false));

    private static final String ENABLED = "camel.cluster.redlock.enabled";
    private static final String STOP_TIMEOUT = "spring.lifecycle.timeout-per-shutdown-phase";

    @AutoClose
    private static final RedisNodes REDIS = RedisNodes.start(1);

    @AutoClose
    private final CamelContext context = new DefaultCamelContext();

    private final Map<String, String> properties = new ConcurrentHashMap<>();

    @ParameterizedTest
    @FieldSource("OPTIONS")
    void aRouteLocksAlthoughOurOptionalPropertiesAreUnset(Map<String, Object> options) throws Exception {
        configure(options);
        AtomicBoolean hasWorked = new AtomicBoolean();
        context.addService(service().orElseThrow());
        context.addRoutes(TestRoutes.of(routes ->
                routes.from("timer:orders?delay=0").to("redlock:orders").process(exchange -> hasWorked.set(true))));

        context.start();

        await().untilTrue(hasWorked);
    }

    @ParameterizedTest
    @FieldSource("OPTIONS")
    void enabledCountsIfItIsSet(Map<String, Object> options) {
        configure(options);
        for (String off : List.of("false", "")) {
            properties.put(ENABLED, off);
            assertThat(service()).as("enabled=%s", off).isEmpty();
        }
        for (String unreadable : List.of("perhaps", "{{camel.cluster.redlock.unset}}")) {
            properties.put(ENABLED, unreadable);
            assertThatThrownBy(this::service, "enabled=%s", unreadable)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("camel.cluster.redlock.");
        }
    }

    @ParameterizedTest
    @FieldSource("OPTIONS")
    void anUnreadableTimeoutFailsTheStart(Map<String, Object> options) throws Exception {
        configure(options);
        properties.put(STOP_TIMEOUT, "see " + STOP_TIMEOUT);
        context.addService(service().orElseThrow());

        assertThatThrownBy(context::start)
                .hasStackTraceContaining(STOP_TIMEOUT)
                .hasStackTraceContaining("is not a duration");
    }

    private Optional<RedlockClusterService> service() {
        return new PropertiesAndEnvironment(
                        context,
                        Map.of(
                                "CAMEL_CLUSTER_REDLOCK_NODES",
                                REDIS.addresses(),
                                "CAMEL_CLUSTER_REDLOCK_KEY_PREFIX",
                                "redlock:"),
                        new Properties())
                .service();
    }

    private void configure(Map<String, Object> options) {
        context.disableJMX();
        options.forEach((name, value) -> PropertyBindingSupport.build()
                .withMandatory(true)
                .bind(context, context.getPropertiesComponent(), name, value));
        context.getPropertiesComponent().addPropertiesSource(new PropertiesSource() {
            @Override
            public String getName() {
                return "properties that Camel cannot list, like Spring's";
            }

            @Override
            public @Nullable String getProperty(String name) {
                return properties.get(name);
            }
        });
    }
}
