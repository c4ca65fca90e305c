// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.core.Redlock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.camel.LoggingLevel;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.spi.CamelEvent;
import org.apache.camel.spi.EventNotifier;
import org.apache.camel.spi.InterceptStrategy;
import org.apache.camel.spi.LogListener;
import org.apache.camel.spi.RoutePolicyFactory;
import org.apache.camel.spring.boot.CamelAutoConfiguration;
import org.apache.camel.support.EventNotifierSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Camel's extension beans that depend on a service which locks. */
@Tag("camel-contract")
final class CamelBeansIT {

    static class Orders {
        final List<String> callers = new CopyOnWriteArrayList<>();
    }

    @Configuration(proxyBeanMethods = false)
    static class Extensions {
        @Bean
        Orders orders(Redlock redlock) {
            return new Orders();
        }

        @Bean
        EventNotifier notifier(Orders orders) {
            return new EventNotifierSupport() {
                @Override
                public void notify(CamelEvent event) {
                    if (event.getType() == CamelEvent.Type.RouteStarted) {
                        orders.callers.add("notifier");
                    }
                }
            };
        }

        @Bean
        RoutePolicyFactory policies(Orders orders) {
            return (camel, id, route) -> {
                orders.callers.add("policy");
                return null;
            };
        }

        @Bean
        InterceptStrategy interceptor(Orders orders) {
            return (camel, step, target, next) -> {
                orders.callers.add("interceptor");
                return target;
            };
        }

        @Bean
        LogListener logListener(Orders orders) {
            return (exchange, logger, line) -> {
                orders.callers.add("log");
                return line;
            };
        }

        @Bean
        LambdaRouteBuilder routes() {
            return routes -> routes.from("timer:once?delay=0&repeatCount=1").log(LoggingLevel.WARN, "order");
        }
    }

    /** Spring creates the service before Camel, unless the beans are lazy. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void camelCallsEachOnce(boolean isLazy) {
        assertThatCamelCallsEachOnce(new ApplicationContextRunner()
                .withInitializer(context -> context.addBeanFactoryPostProcessor(
                        isLazy ? new LazyInitializationBeanFactoryPostProcessor() : beans -> {})));
    }

    @Configuration(proxyBeanMethods = false)
    static class ByHand {
        @Bean
        LambdaRouteBuilder adding(RoutePolicyFactory policies, InterceptStrategy interceptor) {
            return routes -> {
                routes.getContext().addRoutePolicyFactory(policies);
                routes.getContext().getCamelContextExtension().addInterceptStrategy(interceptor);
            };
        }
    }

    @Test
    void camelCallsEachOnceIfTheApplicationAlsoAddsPoliciesAndInterceptorsByHand() {
        assertThatCamelCallsEachOnce(new ApplicationContextRunner().withUserConfiguration(ByHand.class));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class ServiceFirst {
        /** Makes Spring create the service first, and Camel's context amid that. */
        @Bean
        Orders orders(RedlockClusterService service) {
            return new Orders();
        }

        @Bean
        LambdaRouteBuilder routes(Orders orders) {
            return routes -> routes.from(routes.endpoint("master:orders:timer:once?delay=0&repeatCount=1"))
                    .process(_ -> orders.callers.add("leader"));
        }
    }

    @Test
    void routeBuilderFindsAServiceThatSpringHasCreatedBeforeCamel() {
        new ApplicationContextRunner()
                .withUserConfiguration(ServiceFirst.class)
                .withPropertyValues("camel.cluster.redlock.nodes=embedded")
                .run(context -> await().untilAsserted(() ->
                        assertThat(context.getBean(Orders.class).callers).contains("leader")));
    }

    private static void assertThatCamelCallsEachOnce(ApplicationContextRunner application) {
        application
                .withConfiguration(AutoConfigurations.of(
                        CamelAutoConfiguration.class,
                        RedlockClusterServiceAutoConfiguration.class,
                        RedlockBeanAutoConfiguration.class))
                .withUserConfiguration(Extensions.class)
                .withPropertyValues("camel.cluster.redlock.nodes=embedded")
                .run(context -> await().untilAsserted(() -> assertThat(context.getBean(Orders.class).callers)
                        .containsExactlyInAnyOrder("notifier", "policy", "interceptor", "log")));
    }
}
