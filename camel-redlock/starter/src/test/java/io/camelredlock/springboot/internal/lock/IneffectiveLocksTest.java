// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import io.camelredlock.core.Redlock;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.springboot.WithLock;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinitionCustomizer;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;

/** The start refuses a {@code @WithLock} that would take no lock, or would not keep a tick to one member. */
@Tag("camel-contract")
final class IneffectiveLocksTest {

    @WithLock("order")
    @Retention(RetentionPolicy.RUNTIME)
    @interface OrderLock {}

    @WithLock("stock")
    @Retention(RetentionPolicy.RUNTIME)
    @interface StockLock {}

    static class Constructed {
        @PostConstruct
        @OrderLock
        void seed() {
            throw new AssertionError("ran without its lock");
        }
    }

    static class Initializing implements InitializingBean {
        @Override
        @OrderLock
        public void afterPropertiesSet() {}
    }

    static class Injected {
        @Autowired
        @OrderLock
        void inject(Environment environment) {}
    }

    static class Aware implements BeanNameAware {
        @Override
        @OrderLock
        public void setBeanName(String name) {}
    }

    static class Destroyed {
        @PreDestroy
        @OrderLock
        void flush() {}
    }

    static class Disposable implements DisposableBean {
        @Override
        @OrderLock
        public void destroy() {}
    }

    static class Closing implements AutoCloseable {
        @Override
        @OrderLock
        public void close() {}
    }

    static class TwoComposed {
        @OrderLock
        @StockLock
        void change() {}
    }

    static class DirectAndComposed {
        @WithLock("order")
        @StockLock
        void change() {}
    }

    static class Cron {
        @Scheduled(cron = "${report.cron:@daily}")
        @WithLock("report")
        void write() {}
    }

    static class CronBesideInterval {
        @Scheduled(fixedDelay = 1_000)
        @Scheduled(cron = "@daily")
        @OrderLock
        void write() {}
    }

    static Stream<Arguments> refused() {
        return Stream.of(
                Arguments.of(Constructed.class, "ApplicationReadyEvent"),
                Arguments.of(Initializing.class, "ApplicationReadyEvent"),
                Arguments.of(Injected.class, "ApplicationReadyEvent"),
                Arguments.of(Aware.class, "ApplicationReadyEvent"),
                Arguments.of(Destroyed.class, "ContextClosedEvent"),
                Arguments.of(Disposable.class, "ContextClosedEvent"),
                Arguments.of(Closing.class, "ContextClosedEvent"),
                Arguments.of(TwoComposed.class, "one annotation"),
                Arguments.of(DirectAndComposed.class, "one annotation"),
                Arguments.of(Cron.class, "@OncePerTick"),
                Arguments.of(CronBesideInterval.class, "@OncePerTick"));
    }

    @ParameterizedTest
    @MethodSource("refused")
    void theStartFailsWithAdviceEvenIfTheBeanIsLazy(Class<?> bean, String advice) {
        for (boolean lazy : List.of(false, true)) {
            application(bean, definition -> definition.setLazyInit(lazy))
                    .run(context ->
                            assertThat(context).getFailure().hasMessageContainingAll(bean.getSimpleName(), advice));
        }
    }

    public static class Plain {
        @OrderLock
        public void shutdown() {}
    }

    @Test
    void theDefinitionOfABeanCanMakeAMethodItsCallback() {
        application(Plain.class, definition -> definition.setInitMethodName("shutdown"))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("init method"));
        application(Plain.class, definition -> definition.setDestroyMethodName(AbstractBeanDefinition.INFER_METHOD))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("destroyMethod = \"\""));
    }

    static class Overriding extends Plain {
        @Override
        @StockLock
        public void shutdown() {}
    }

    static class Schedules {
        @Scheduled(cron = "@daily")
        @WithLock(value = "report", timeout = "0")
        void withTimeout() {}

        @Scheduled(fixedRate = 1_000)
        @OrderLock
        void interval() {}

        @Scheduled(cron = "${report.cron:-}")
        @OrderLock
        void turnedOff() {}

        @Scheduled(cron = "@daily")
        @OncePerTick("report")
        @OrderLock
        void job() {}
    }

    @ParameterizedTest
    @ValueSource(classes = {Plain.class, Overriding.class, Schedules.class})
    void aLockThatWorksAsWrittenStarts(Class<?> bean) {
        application(bean, definition -> {}).run(context -> assertThat(context).hasNotFailed());
    }

    private static ApplicationContextRunner application(Class<?> bean, BeanDefinitionCustomizer definition) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(WithLockAutoConfiguration.class, AopAutoConfiguration.class))
                .withBean(Redlock.class, () -> mock(Redlock.class))
                .withInitializer(context -> ((GenericApplicationContext) context).registerBean(bean, definition));
    }
}
