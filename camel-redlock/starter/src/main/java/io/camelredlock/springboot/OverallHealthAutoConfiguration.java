// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import io.camelredlock.component.RedlockClusterService;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.apache.camel.health.HealthCheck;
import org.apache.camel.health.HealthCheckResultStrategy;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.NativeDetector;

/**
 * Keeps {@code /actuator/health} up while Redis is down. Many deployments use it as their liveness probe, and would restart all members at
 * once. It applies only where the readiness probe fails instead.
 */
@AutoConfiguration(after = RedlockHealthAutoConfiguration.class)
@ConditionalOnBean(RedlockHealthAutoConfiguration.class)
@ConditionalOnClass(HealthCheckResultStrategy.class)
final class OverallHealthAutoConfiguration {

    /** Camel's overall indicator shows the details of an {@code UNKNOWN} check, but stays up. */
    @Bean
    @ConditionalOnMissingBean
    HealthCheckResultStrategy redlockFailsOnlyReadiness() {
        return (check, options, result) -> {
            if (check.getClass().getName().startsWith(RedlockClusterService.class.getPackageName())
                    && options.get(HealthCheck.CHECK_KIND) == HealthCheck.Kind.ALL
                    && result.state() == HealthCheck.State.DOWN) {
                result.unknown();
            }
        };
    }

    @Bean
    static BeanPostProcessor redlockOverallHealthGroup() {
        return new WithoutCamelReadiness();
    }

    /**
     * Takes Camel's readiness indicator out of the overall health, for which Spring Boot has no property. Camel's overall indicator still
     * reports all other checks there. Proxies do it because Spring Boot 3 and 4 have the interfaces in different packages.
     */
    private static final class WithoutCamelReadiness implements BeanPostProcessor {

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            // A native executable cannot define proxies at run time.
            if (!name.equals("healthEndpointGroups") || NativeDetector.inNativeImage()) {
                return bean;
            }
            return intercept(bean, "getPrimary", call -> withoutReadiness(Objects.requireNonNull(call.proceed())));
        }

        private static Object withoutReadiness(Object group) {
            return intercept(
                    group,
                    "isMember",
                    call -> "camelReadinessState".equals(call.getArguments()[0]) ? false : call.proceed());
        }

        private static Object intercept(Object target, String method, MethodInterceptor replacement) {
            ProxyFactory proxy = new ProxyFactory(target);
            proxy.addAdvice((MethodInterceptor)
                    call -> call.getMethod().getName().equals(method) ? replacement.invoke(call) : call.proceed());
            return proxy.getProxy(target.getClass().getClassLoader());
        }
    }
}
