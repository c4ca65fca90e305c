// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.spring.boot.CamelAutoConfiguration;
import org.apache.camel.spring.boot.cluster.ClusteredRouteControllerAutoConfiguration;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.Ordered;

/**
 * Tells conditions that a cluster service will exist, before {@link RedlockClusterServiceAutoConfiguration} decides
 * whose it is. Camel leaves its clustered route controller out if it sees no service, and each member would then run
 * every route. Asking Camel to wait for our service would move it behind other libraries.
 */
@AutoConfiguration(before = {CamelAutoConfiguration.class, ClusteredRouteControllerAutoConfiguration.class})
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE) // no earlier than Camel needs it
@ConditionalOnClass(CamelAutoConfiguration.class)
@Conditional({
    RedlockClusterServiceAutoConfiguration.OnEnabled.class,
    RedlockClusterServiceAutoConfiguration.OnNodes.class
})
final class ServiceAnnouncementAutoConfiguration {

    private static final String NAME = "redlockAnnouncedService";

    /** Has the general type, so that a library's condition for a missing {@code RedlockClusterService} still holds. */
    @Bean(NAME)
    @SuppressWarnings("DoNotCallSuggester") // only Spring could call it
    CamelClusterService redlockAnnouncedService() {
        throw new IllegalStateException(
                "Spring has created " + NAME + ", which only conditions may see. Define a RedlockClusterService bean,"
                        + " and set camel.cluster.redlock.enabled=false");
    }

    /** Runs after all conditions. With AOT processing, it has removed the definition at build time already. */
    @Bean
    static BeanDefinitionRegistryPostProcessor redlockAnnouncementRemoval() {
        return definitions -> {
            if (definitions.containsBeanDefinition(NAME)) {
                definitions.removeBeanDefinition(NAME);
            }
        };
    }
}
