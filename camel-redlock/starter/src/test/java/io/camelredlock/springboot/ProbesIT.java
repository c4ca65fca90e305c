// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.core.Redlock;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** The starter adds Redis to the readiness probe, and leaves the rest of the application's health as it is. */
@Tag("camel-contract")
final class ProbesIT {

    @AutoClose
    private final RedisNodes redis = RedisNodes.start(1);

    @EnableAutoConfiguration
    static class Application {}

    @Test
    void byDefaultAnOutageLeavesARunningMemberReady() throws Exception {
        try (ConfigurableApplicationContext spring = start("camel.cluster.redlock.ttl=1s")) {
            ActuatorClient health = new ActuatorClient(spring).at("/actuator/health");
            await().until(() -> spring.getBean(Redlock.class).hasQuorum()
                    && health.get("/readiness").status() == 200);

            redis.get(0).kill();

            await().until(() -> !spring.getBean(Redlock.class).hasQuorum());
            await().during(Duration.ofSeconds(2))
                    .until(() -> health.get("/readiness").status() == 200);
        }
    }

    @Test
    void anOutageFailsOnlyReadinessAndShowsNoAddress() throws Exception {
        try (ConfigurableApplicationContext spring = start(
                "management.endpoint.health.probes.add-additional-paths=true",
                "management.endpoint.health.show-details=always",
                "camel.cluster.redlock.health-check-mode=readiness",
                "camel.cluster.redlock.ttl=1s")) {
            ActuatorClient anybody = new ActuatorClient(spring).at("");
            await().until(() -> anybody.get("/readyz").status() == 200);
            assertThat(anybody.get("/actuator/health").body())
                    .contains("camelHealth")
                    .doesNotContain(redis.addresses());

            redis.get(0).kill();

            await().until(() -> anybody.get("/actuator/health/readiness").status() == 503);
            assertThat(anybody.get("/readyz").status()).isEqualTo(503);
            for (String path : List.of("/actuator/health", "/actuator/health/liveness", "/livez")) {
                assertThat(anybody.get(path).status()).as(path).isEqualTo(200);
            }
            assertThat(anybody.get("/actuator/health").body()).doesNotContain(redis.addresses());
        }
    }

    @Test
    void theProbeKeepsItsStatusCodesAndTheOverallHealthItsFields() throws Exception {
        try (ConfigurableApplicationContext spring = start("management.endpoint.health.status.http-mapping.down=200")) {
            ActuatorClient health = new ActuatorClient(spring).at("/actuator/health");
            await().until(() -> health.get("/readiness").status() == 200);

            AvailabilityChangeEvent.publish(spring, ReadinessState.REFUSING_TRAFFIC);

            assertThat(health.get("/readiness").status()).isEqualTo(503);
            assertThat(health.get("").json()).containsOnlyKeys("status", "groups");
        }
    }

    /** The manual advises this list, because Spring Boot gives a declared group without one all indicators. */
    @Test
    void aDeclaredGroupWithTheAdvisedListFollowsTheApplicationAndRedisOnly() throws Exception {
        try (ConfigurableApplicationContext spring = start(
                "management.endpoint.health.group.readiness.show-components=always",
                "management.endpoint.health.group.readiness.include=readinessState,redlockReadiness")) {
            assertThat(new ActuatorClient(spring)
                            .at("/actuator/health")
                            .get("/readiness")
                            .body())
                    .contains("\"readinessState\"", "\"redlockReadiness\"")
                    .doesNotContain("diskSpace");
        }
    }

    @Test
    void aProbeWithOptionsButNoListKeepsTheIndicator() throws Exception {
        try (ConfigurableApplicationContext spring =
                start("management.endpoint.health.group.readiness.show-components=always")) {
            assertThat(new ActuatorClient(spring)
                            .at("/actuator/health")
                            .get("/readiness")
                            .body())
                    .contains("\"readinessState\"", "\"redlockReadiness\"");
        }
    }

    private ConfigurableApplicationContext start(String... properties) {
        return new SpringApplicationBuilder(Application.class)
                .properties(
                        "server.port=0",
                        "server.address=127.0.0.1",
                        "camel.cluster.redlock.nodes=" + redis.addresses(),
                        "camel.cluster.redlock.key-prefix=redlock:")
                .properties(properties)
                .run();
    }
}
