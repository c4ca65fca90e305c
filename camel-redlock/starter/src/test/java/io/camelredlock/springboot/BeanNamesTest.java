// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.Registry;
import org.apache.camel.spring.boot.CamelAutoConfiguration;
import org.apache.camel.support.LifecycleStrategySupport;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The component looks these beans up in Camel's registry. No compiler would notice a new name. */
final class BeanNamesTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    CamelAutoConfiguration.class,
                    PropertyCheckAutoConfiguration.class,
                    HealthGroupsAutoConfiguration.class,
                    GracefulStopAutoConfiguration.class));

    @Test
    void theChecksOfPropertiesAndHealthKeepTheirNames() {
        application.run(spring -> {
            Registry registry = spring.getBean(CamelContext.class).getRegistry();

            assertThat(registry.lookupByName("redlockPropertyCheck")).isNotNull();
            assertThat(registry.lookupByName("redlockFailsOnlyReadiness")).isNotNull();
        });
    }

    @Test
    void aStoppingCamelFindsTheEndOfSpring() {
        AtomicReference<CompletableFuture<?>> end = new AtomicReference<>();

        application.run(spring -> spring.getBean(CamelContext.class)
                .addLifecycleStrategy(new LifecycleStrategySupport() {
                    @Override
                    public void onContextStopping(CamelContext camel) {
                        end.set(camel.getRegistry()
                                .lookupByNameAndType("camelRedlockEndOfSpring", CompletableFuture.class));
                    }
                }));

        assertThat(end.get()).isCompleted();
    }
}
