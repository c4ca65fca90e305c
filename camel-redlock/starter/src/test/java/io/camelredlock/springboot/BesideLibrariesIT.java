// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.core.Redlock;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import net.example.LibraryAutoConfiguration;
import org.apache.camel.CamelContext;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.impl.cluster.ClusteredRouteController;
import org.example.ServiceLibrary;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.testcontainers.containers.GenericContainer;

/** The starter moves no auto-configuration of others, and still finds the Redis that one of them supplies. */
@Tag("camel-contract")
final class BesideLibrariesIT {

    @AutoClose
    private final RedisNodes redis = RedisNodes.start(1);

    @EnableAutoConfiguration
    @ImportAutoConfiguration(LibraryAutoConfiguration.class)
    static class WithLibrary {}

    @Test
    void aLibraryKeepsItsBeansAndSoItsData() {
        try (ConfigurableApplicationContext spring =
                start(WithLibrary.class, "spring.data.redis.url=redis://" + redis.addresses())) {
            spring.getBean(StringRedisTemplate.class).opsForValue().set("cart", "3 books");

            RedisTemplate<?, ?> ofLibrary = (RedisTemplate<?, ?>) spring.getBean("redisTemplate");
            assertThat(ofLibrary.opsForValue().get("cart")).isEqualTo("3 books");
            assertThat(spring.getBeanNamesForType(ProducerTemplate.class)).containsExactly("libraryProducer");
        }
    }

    @EnableAutoConfiguration
    @ImportAutoConfiguration(ServiceLibrary.class)
    static class WithServiceLibrary {}

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theServiceOfALibraryIsTheOnlyOneAndGivesTheEngine(boolean hasNodes) {
        try (ConfigurableApplicationContext spring = start(
                WithServiceLibrary.class,
                hasNodes
                        ? "camel.cluster.redlock.nodes=" + redis.addresses()
                        : "camel.cluster.redlock.enabled=false")) {
            assertThat(spring.getBeanNamesForType(CamelClusterService.class)).containsExactly("libraryService");
            assertThat(spring.getBean(Redlock.class))
                    .isSameAs(spring.getBean(RedlockClusterService.class).redlock());
        }
    }

    /** Without that controller, each member would run every route. */
    @Test
    void camelsClusteredControllerFindsTheServiceOfTheStarter() {
        try (ConfigurableApplicationContext spring = start(
                Plain.class,
                "camel.cluster.redlock.nodes=" + redis.addresses(),
                "camel.clustered.controller.enabled=true",
                "camel.clustered.controller.namespace=all")) {
            assertThat(spring.getBean(CamelContext.class).getRouteController())
                    .isInstanceOf(ClusteredRouteController.class);
            assertThat(spring.getBeanNamesForType(CamelClusterService.class)).containsExactly("redlockClusterService");
        }
    }

    @EnableAutoConfiguration
    static class WithContainer {

        /** Only tells Spring Boot the address of the test's Redis, so that the test needs no container engine. */
        @Bean
        @ServiceConnection(name = "redis")
        GenericContainer<?> container(RedisNode node) {
            GenericContainer<?> container = mock(GenericContainer.class);
            when(container.isRunning()).thenReturn(true);
            when(container.getHost()).thenReturn(node.host());
            when(container.getMappedPort(6379)).thenReturn(node.port());
            return container;
        }
    }

    @Test
    void aServiceConnectionAloneGivesTheEngineItsRedis() throws Exception {
        try (ConfigurableApplicationContext spring = start(WithContainer.class)) {
            assertThat(spring.getBean(RedlockClusterService.class).getNodes()).isEqualTo(redis.addresses());

            Redlock engine = spring.getBean(Redlock.class);
            var keys = engine.use(
                    engine.request("order"), (lease, signal) -> redis.get(0).keys());
            assertThat(keys).contains("redlock:order");
        }
    }

    @EnableAutoConfiguration
    static class Plain {}

    @Test
    void anEnabledServiceForWhichNobodySuppliesARedisFailsTheStart() {
        assertThatThrownBy(() -> new SpringApplicationBuilder(Plain.class)
                        .web(WebApplicationType.NONE)
                        .properties("camel.cluster.redlock.enabled=true")
                        .run()
                        .close())
                .hasStackTraceContaining("nodes is not set");
    }

    private ConfigurableApplicationContext start(Class<?> application, String... properties) {
        return new SpringApplicationBuilder(application)
                .web(WebApplicationType.NONE)
                .initializers(spring -> spring.getBeanFactory().registerSingleton("node", redis.get(0)))
                .properties("camel.cluster.redlock.enabled=true", "camel.cluster.redlock.key-prefix=redlock:")
                .properties(properties)
                .run("--spring.autoconfigure.exclude=");
    }
}
