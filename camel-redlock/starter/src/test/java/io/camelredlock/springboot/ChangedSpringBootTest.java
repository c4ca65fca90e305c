// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.StandardEnvironment;

/** The starter warns if Spring Boot lacks a method that it calls by name. */
@Isolated("captures the log")
@ExtendWith(OutputCaptureExtension.class)
final class ChangedSpringBootTest {

    public record Server(String getHost, int getPort) {}

    public record Details(Server getStandalone) {}

    @Test
    void healthGroupsOfAnotherShapeStayAsTheyAre(CapturedOutput log) {
        Object groups = new Object();

        assertThat(new HealthGroups().postProcessAfterInitialization(groups, "healthEndpointGroups"))
                .isSameAs(groups);
        assertThat(log.getAll()).contains("/actuator/health may be DOWN", "getPrimary");
    }

    @Test
    void connectionDetailsOfAnotherShapeNameWhatTheyLack(CapturedOutput log) {
        new RedisDetailsBean(new Details(new Server("redis.invalid", 1)), Details.class)
                .applyTo(new RedlockClusterService(), new StandardEnvironment(), Set.of());

        assertThat(log.getAll())
                .contains("getStandalone.getDatabase", "getSslBundle", "getPassword")
                .doesNotContain("getStandalone.getHost");
    }
}
