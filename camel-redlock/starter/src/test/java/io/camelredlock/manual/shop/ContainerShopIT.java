// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;
import org.testcontainers.containers.GenericContainer;

/** The manual's test with Testcontainers. */
@Tag("slow")
@Tag("scenario")
@EnabledIf(value = "io.camelredlock.manual.shop.LocalImage#hasEngine", disabledReason = "no container engine")
@Import(LocalImage.class)
@SpringBootTest(properties = {"camel.cluster.redlock.enabled=true", "camel.cluster.redlock.takeover=classic"})
@DirtiesContext
class ContainerShopIT {

    @TestConfiguration(proxyBeanMethods = false)
    static class Containers {

        @Bean
        @ServiceConnection(name = "redis")
        GenericContainer<?> redis() {
            return new GenericContainer<>("redis:7.4").withExposedPorts(6379);
        }
    }

    @Test
    void writesTheReport(@Autowired NightlyReport report) throws Exception {
        report.run();

        assertThat(report.written()).isEqualTo(1);
    }

    @Test
    void usesTheContainer(@Autowired GenericContainer<?> redis, @Autowired RedlockClusterService service) {
        assertThat(service.getNodes()).isEqualTo(redis.getHost() + ":" + redis.getMappedPort(6379));
    }
}
