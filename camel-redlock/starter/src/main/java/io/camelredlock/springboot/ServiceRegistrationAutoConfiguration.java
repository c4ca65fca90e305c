// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.springboot.internal.engine.EngineOwner;
import java.util.List;
import org.apache.camel.CamelContext;
import org.apache.camel.spring.boot.CamelAutoConfiguration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/** Adds each cluster service bean to the Camel context, also one that the application defines. */
@AutoConfiguration
@ConditionalOnClass(CamelAutoConfiguration.class)
final class ServiceRegistrationAutoConfiguration {

    /**
     * Camel overlooks the service if creating that bean is what makes Spring create the Camel context. {@code
     * RedlockContextPlugin} adds it only after the route builders have run, and those may need it.
     */
    @Bean
    SmartInitializingSingleton redlockClusterServiceRegistration(
            ObjectProvider<CamelContext> contexts, List<RedlockClusterService> services) {
        return () -> contexts.ifUnique(context -> services.forEach(service -> EngineOwner.add(service, context)));
    }
}
