// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import io.camelredlock.core.Redlock;
import org.apache.camel.CamelContext;
import org.apache.camel.spring.boot.CamelAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** An application may exclude Camel, as tests often do, unless one of its methods needs a lock. */
@Tag("camel-contract")
final class ExcludedCamelTest {

    private static final String NODES = "camel.cluster.redlock.nodes=embedded";

    @EnableAutoConfiguration(exclude = CamelAutoConfiguration.class)
    static class Application {}

    static class Orders {
        @WithLock("orders")
        public void change() {}
    }

    @EnableScheduling
    static class Report {
        @Scheduled(cron = "0 0 2 * * *")
        @OncePerTick("report")
        public void write() {}
    }

    @ParameterizedTest
    @ValueSource(strings = {NODES, "camel.cluster.redlock.enabled=false"})
    void itStartsAndIsReady(String setting) throws Exception {
        try (ConfigurableApplicationContext spring = new SpringApplicationBuilder(Application.class)
                .properties(
                        setting,
                        "server.port=0",
                        "server.address=127.0.0.1",
                        "management.endpoint.health.probes.enabled=true")
                .run()) {
            ActuatorClient health = new ActuatorClient(spring).at("/actuator/health");

            assertThat(spring.getBeanNamesForType(CamelContext.class)).isEmpty();
            assertThat(spring.getBeanNamesForType(Redlock.class)).isEmpty();
            assertThat(health.get("").json()).containsEntry("status", "UP");
            assertThat(health.get("/readiness").json()).containsEntry("status", "UP");
        }
    }

    @Test
    void aMockMayStandForCamel() {
        CamelContext camel = mock(CamelContext.class);

        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties("camel.cluster.redlock.enabled=false")
                .initializers((GenericApplicationContext beans) -> beans.registerBean(CamelContext.class, () -> camel))
                .run()) {
            assertThat(context.getBean(CamelContext.class)).isSameAs(camel);
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Orders.class, Report.class})
    void anAnnotationFailsTheStartAndSaysWhatToDo(Class<?> bean) {
        SpringApplicationBuilder application = new SpringApplicationBuilder(Application.class, bean)
                .web(WebApplicationType.NONE)
                .properties(NODES);

        assertThatThrownBy(() -> application.run().close())
                .hasStackTraceContaining("needs one Redlock engine")
                .hasStackTraceContaining("do not exclude CamelAutoConfiguration")
                .hasStackTraceContaining(NODES);
    }
}
