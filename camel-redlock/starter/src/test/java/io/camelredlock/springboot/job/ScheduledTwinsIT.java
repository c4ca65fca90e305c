// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static io.camelredlock.core.harness.Samples.LONG;
import static io.camelredlock.springboot.job.ScheduledTwins.WAITS;

import io.camelredlock.springboot.job.ScheduledTwins.Methods;
import io.camelredlock.springboot.job.ScheduledTwins.Setup;
import io.camelredlock.twin.Twins;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.MDC;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.task.SimpleAsyncTaskSchedulerBuilder;
import org.springframework.boot.task.ThreadPoolTaskSchedulerBuilder;
import org.springframework.boot.task.ThreadPoolTaskSchedulerCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/** On one member, a {@code @Scheduled} method behaves the same with {@code @OncePerTick} and without. */
@Tag("slow")
@Tag("matrix")
@Tag("camel-contract")
final class ScheduledTwinsIT {

    private static final String AWAIT = "spring.task.scheduling.shutdown.await-termination";
    private static final Twins<Setup> TWINS = ScheduledTwins.twins();

    static class Configurer implements SchedulingConfigurer, AutoCloseable {

        private final ThreadPoolTaskScheduler pool;

        Configurer(ThreadPoolTaskSchedulerBuilder pools) {
            pool = pools.threadNamePrefix("configured-")
                    .poolSize(3)
                    .awaitTermination(true)
                    .awaitTerminationPeriod(Duration.ofMinutes(1))
                    .build();
        }

        @Override
        public void configureTasks(ScheduledTaskRegistrar registrar) {
            pool.initialize();
            registrar.setScheduler(pool);
        }

        @Override
        public void close() {
            pool.shutdown();
        }
    }

    static class TwoPools {

        @Bean
        ThreadPoolTaskScheduler taskScheduler(ThreadPoolTaskSchedulerBuilder pools) {
            return pools.threadNamePrefix("usual-").build();
        }

        @Bean
        ThreadPoolTaskScheduler reports(ThreadPoolTaskSchedulerBuilder pools) {
            return pools.threadNamePrefix("reports-").poolSize(2).build();
        }
    }

    static class JdkPool {

        @Bean(destroyMethod = "shutdownNow")
        ScheduledExecutorService pool() {
            return Executors.newScheduledThreadPool(2, new CustomizableThreadFactory("jdk-"));
        }
    }

    static class ThreadPerTask {

        @Bean
        SimpleAsyncTaskScheduler scheduler(SimpleAsyncTaskSchedulerBuilder schedulers) {
            return schedulers
                    .threadNamePrefix("each-")
                    .taskTerminationTimeout(Duration.ofMinutes(1))
                    .build();
        }
    }

    static class Decorated {

        @Bean
        ThreadPoolTaskSchedulerCustomizer decorator() {
            return pool -> pool.setTaskDecorator(task -> () -> {
                try (var around = MDC.putCloseable("around", "a decorator")) {
                    task.run();
                }
            });
        }
    }

    static class Wrapped implements BeanPostProcessor {

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (!(bean instanceof Methods)) {
                return bean;
            }
            ProxyFactory second = new ProxyFactory(bean);
            second.setProxyTargetClass(true);
            second.addAdvice((MethodInterceptor) call -> {
                try (var around = MDC.putCloseable("around", "a proxy")) {
                    return call.proceed();
                }
            });
            return second.getProxy();
        }
    }

    @Lazy
    static class LazyMethods extends Methods {}

    /** The gate runs the first three. */
    static Stream<Setup> setups() {
        return Stream.of(
                        new Setup(
                                "a named scheduler with a decorator",
                                "reports",
                                List.of(Methods.class, TwoPools.class, Decorated.class),
                                "pool=reports",
                                WAITS),
                        new Setup(
                                "a configurer and a second proxy",
                                "configured",
                                List.of(Methods.class, Configurer.class, Wrapped.class),
                                WAITS),
                        new Setup(
                                "a lazy bean and await-termination",
                                "scheduling",
                                List.of(LazyMethods.class),
                                AWAIT + "=true",
                                AWAIT + "-period=1m",
                                WAITS),
                        new Setup("the defaults", "scheduling", List.of(Methods.class), WAITS),
                        new Setup(
                                "lazy initialisation and a larger pool",
                                "scheduling",
                                List.of(Methods.class),
                                "spring.main.lazy-initialization=true",
                                "spring.task.scheduling.pool.size=4"),
                        new Setup("the bean taskScheduler", "usual", List.of(Methods.class, TwoPools.class)),
                        new Setup("an executor of the JDK", "jdk", List.of(Methods.class, JdkPool.class)),
                        new Setup("a thread per task", "each", List.of(Methods.class, ThreadPerTask.class), WAITS))
                .limit(LONG ? Long.MAX_VALUE : 3);
    }

    @ParameterizedTest
    @MethodSource("setups")
    void theAnnotationChangesNothingElse(Setup setup) throws Exception {
        ScheduledTwins.compare(TWINS, setup);
    }

    @AfterAll
    static void theManualListsEachDifference() throws IOException {
        TWINS.checkTable(Twins.PAGE, feature -> feature.contains("@OncePerTick"));
    }
}
