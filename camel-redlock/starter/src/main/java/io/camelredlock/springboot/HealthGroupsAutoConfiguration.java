// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import org.apache.camel.health.HealthCheckRegistry;
import org.springframework.boot.actuate.endpoint.web.AdditionalPathsMapper;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroupsPostProcessor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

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
    Marker redlockFailsOnlyReadiness() {
        return new Marker();
    }

    /** Only the name of its bean matters. */
    record Marker() {}

    /** An application may lack the actuator, or its module for health. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({HealthEndpointGroupsPostProcessor.class, AdditionalPathsMapper.class})
    static final class WithActuator {

        @Bean
        HealthEndpointGroupsPostProcessor redlockHealthGroups(Environment environment) {
            return groups -> new HealthGroups(groups, environment);
        }
    }
}
