// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import org.apache.camel.health.HealthCheckRegistry;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;

/**
 * Lets Redis affect the readiness probe, and not {@code /actuator/health}. Many deployments use that endpoint as their
 * liveness probe, and would restart all members at once.
 */
@AutoConfiguration
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE) // after the post processor that adds the probes
@ConditionalOnClass(HealthCheckRegistry.class)
final class HealthGroupsAutoConfiguration {

    /** The health check looks this bean up by name, and then fails only {@link RedlockReadinessIndicator}. */
    @Bean
    static BeanPostProcessor redlockFailsOnlyReadiness() {
        return new HealthGroups();
    }
}
