// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import java.util.Objects;
import org.apache.camel.CamelContext;
import org.apache.camel.health.HealthCheck;
import org.apache.camel.health.HealthCheckRegistry;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Status;

/** Checks the readiness before Camel has started the cluster service. */
final class RedlockReadinessIndicatorTest {

    @Test
    void aMemberThatHasNotConnectedYetIsStarting() throws Exception {
        try (CamelContext context = new DefaultCamelContext()) {
            RedlockClusterService service = new RedlockClusterService();
            service.setNodes("127.0.0.1:1");
            service.setKeyPrefix("redlock:");
            service.setCamelContext(context);
            context.build();
            service.init();

            assertThat(new RedlockReadinessIndicator(context).health().getStatus())
                    .isEqualTo(Status.OUT_OF_SERVICE);
            HealthCheck.Result result = Objects.requireNonNull(HealthCheckRegistry.get(context))
                    .getCheck("redlock")
                    .orElseThrow()
                    .callReadiness();
            assertThat(result.getState()).isEqualTo(HealthCheck.State.DOWN);
            assertThat(result.getDetails()).containsEntry("quorum", false);
            assertThat(result.getMessage().orElseThrow()).endsWith("Camel is still starting it.");
        }
    }
}
