// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.web.ExposableWebEndpoint;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Primary;
import org.springframework.core.Ordered;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Gives the actuator endpoint {@link FixedPaths} on WebFlux and Jersey, or says that it cannot. Spring Boot serves its endpoints
 * through Spring MVC whenever it has a dispatcher, also beside Jersey, and there {@link MvcRequest} checks the path.
 *
 * <p>It comes last, so that it sees the suppliers of other libraries: two primary ones would stop the application.
 */
@AutoConfiguration(after = RedlockEndpointAutoConfiguration.class, afterName = FixedPathsAutoConfiguration.ACTUATOR)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(name = FixedPathsAutoConfiguration.ACTUATOR)
@ConditionalOnBean(RedlockActuatorEndpoint.class)
@ConditionalOnMissingBean(type = MvcRequest.DISPATCHER)
final class FixedPathsAutoConfiguration {

    static final String ACTUATOR =
            "org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration";

    private static final Logger LOG = LoggerFactory.getLogger(FixedPathsAutoConfiguration.class);

    /** Each web stack asks the primary supplier for its paths. Spring Boot's own stays, for those who inject it by its class. */
    @Bean
    @Primary
    @Conditional(OnlySpringBootSupplies.class)
    @ConditionalOnAvailableEndpoint(endpoint = RedlockActuatorEndpoint.class, exposure = EndpointExposure.WEB)
    WebEndpointsSupplier redlockFixedPaths(WebEndpointsSupplier discoverer) {
        return () -> discoverer.getEndpoints().stream()
                .map(endpoint -> isOurs(endpoint) ? new FixedPaths(endpoint) : endpoint)
                .toList();
    }

    @Bean
    SmartInitializingSingleton redlockUncheckedPathAdvice(ObjectProvider<WebEndpointsSupplier> suppliers) {
        return () -> {
            List<ExposableWebEndpoint> exposed = suppliers.stream()
                    .flatMap(supplier -> supplier.getEndpoints().stream())
                    .filter(FixedPathsAutoConfiguration::isOurs)
                    .toList();
            if (!exposed.isEmpty() && exposed.stream().noneMatch(FixedPaths.class::isInstance)) {
                // No warning, because the application may well have that rule.
                LOG.info("The actuator endpoint redlock cannot check its paths, because this application supplies its"
                        + " endpoints itself and lacks Spring MVC. So whoever may use one path can use all."
                        + " Protect the whole endpoint with one rule.");
            }
        };
    }

    private static boolean isOurs(ExposableWebEndpoint endpoint) {
        return endpoint.getEndpointId().toString().equals("redlock");
    }

    /** Asks who has declared the supplier, because an application's own may have the name and the class of Spring Boot's. */
    static final class OnlySpringBootSupplies implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata bean) {
            ConfigurableListableBeanFactory beans = context.getBeanFactory();
            if (beans == null) {
                return false;
            }
            String[] names = beans.getBeanNamesForType(WebEndpointsSupplier.class, true, false);
            return names.length == 1
                    && beans.containsBeanDefinition(names[0])
                    && ACTUATOR.equals(beans.getBeanDefinition(names[0]).getFactoryBeanName());
        }
    }
}
