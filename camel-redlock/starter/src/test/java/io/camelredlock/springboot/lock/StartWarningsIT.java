// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.springboot.CurrentLock;
import io.camelredlock.springboot.WithLock;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.spring.boot.CamelAutoConfiguration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.util.ClassUtils;

/** The start accepts the annotations that work, and its advice on the others works. */
@Tag("slow")
@Tag("camel-contract")
@Isolated
@ExtendWith(OutputCaptureExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class StartWarningsIT {

    /** Whether each method had its lock when Spring called it. */
    private static final Map<String, Boolean> LOCKED = new ConcurrentHashMap<>();

    private final RedisNodes nodes = RedisNodes.start(1);
    private List<String> warnings;

    static class Names {
        @WithLock(
                value = {"#{'cake:' + #id}", "cake-#{#id}", "cake#2", "channel-#{'#'}idle", "{cakes}:#{#id}"},
                timeout = "0",
                ttl = "5000ms",
                maxHold = "PT1M")
        void right(long id) {
            assertThat(CurrentLock.get().fencingToken("cake:" + id)).isPositive();
            assertThat(CurrentLock.get().fencingToken("cake-" + id)).isPositive();
            assertThat(CurrentLock.get().fencingToken("channel-#idle")).isPositive();
        }
    }

    static class Callbacks implements SmartInitializingSingleton, CommandLineRunner {
        @Override
        @WithLock("seed")
        public void afterSingletonsInstantiated() {
            note("afterSingletonsInstantiated");
        }

        @Override
        @WithLock("seed")
        public void run(String... arguments) {
            note("run");
        }

        @EventListener(ApplicationReadyEvent.class)
        @WithLock("seed")
        public void ready() {
            note("ready");
        }

        @EventListener(ContextClosedEvent.class)
        @WithLock("seed")
        public void closing() {
            note("closing");
        }
    }

    /** Spring infers no destroy method for a component that is not {@link AutoCloseable}. */
    public static class Till {
        @WithLock("till")
        public void close() {
            note("close");
        }
    }

    /** Spring never destroys a prototype. Its user closes it through the proxy. */
    public static class Shift implements AutoCloseable {
        @Override
        @WithLock("till")
        public void close() {}
    }

    static class Beans {
        @Bean
        @Scope("prototype")
        Shift shift() {
            return new Shift();
        }

        @Bean(destroyMethod = "")
        Till ownTill() {
            return new Till();
        }

        @Bean
        @Lazy
        Names names() {
            return new Names();
        }
    }

    private static void note(String method) {
        try {
            LOCKED.put(method, !CurrentLock.get().isLost());
        } catch (IllegalStateException noLock) {
            LOCKED.put(method, false);
        }
    }

    @BeforeAll
    void startAndStop(CapturedOutput log) {
        try (Shop shop = new Shop(nodes, List.of(Beans.class, Callbacks.class, Till.class))) {
            warnings = log.getAll()
                    .lines()
                    .filter(line -> line.contains("@WithLock on"))
                    .toList();
            shop.spring.getBean(Names.class).right(7);
        }
    }

    @AfterAll
    void stop() {
        nodes.close();
    }

    @Test
    void aCorrectTextIsNotWarnedOf() {
        assertThat(warnings).noneMatch(line -> line.contains("Names.right") || line.contains("Shop$"));
    }

    @Test
    void theCallbacksThatTheStartAcceptsHaveTheirLock() {
        assertThat(LOCKED)
                .containsOnlyKeys("afterSingletonsInstantiated", "run", "ready", "closing")
                .doesNotContainValue(false);
    }

    static class LongTtl {
        @WithLock(value = "export", ttl = "${shop.ttl}")
        void export() {}
    }

    @ParameterizedTest
    @CsvSource({
        "cluster, 15s, camel.cluster.redlock.ttl=15s",
        "cluster, 60s, camel.cluster.redlock.max-ttl=60s",
        "component, 15s, camel.component.redlock.ttl=15s"
    })
    void aTtlThatIsTooLongNamesThePropertyThatAllowsIt(String owner, String ttl, String cure) {
        try (RedisNodes own = RedisNodes.start(1)) {
            ApplicationContextRunner application = application()
                    .withPropertyValues(
                            "camel." + owner + ".redlock.nodes=" + own.addresses(),
                            "camel." + owner + ".redlock.key-prefix=redlock:",
                            "shop.ttl=" + ttl);
            assertThatFollowingTheAdviceStarts(application, application.withPropertyValues(cure), "set " + cure);
        }
    }

    @Test
    void anOwnEngineHasNoProperties() {
        application()
                .withPropertyValues("shop.ttl=15s")
                .withBean(Redlock.class, () -> Shop.connect(nodes.addresses()))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("ttl=15s in your own Redlock"));
    }

    @ParameterizedTest
    @CsvSource({"spring.aop.auto=false", "spring.aop.proxy-target-class=false"})
    void aStartWithoutProxiesNamesThePropertyThatTurnedThemOff(String obstacle) {
        ApplicationContextRunner application = application()
                .withPropertyValues(
                        "camel.cluster.redlock.nodes=" + nodes.addresses(),
                        "camel.cluster.redlock.key-prefix=redlock:",
                        "shop.ttl=5s");
        assertThatFollowingTheAdviceStarts(
                application.withPropertyValues(obstacle), application, "Remove " + obstacle + ".");
    }

    private static void assertThatFollowingTheAdviceStarts(
            ApplicationContextRunner wrong, ApplicationContextRunner cured, String advice) {
        wrong.run(context -> assertThat(context).getFailure().hasMessageContainingAll("LongTtl.export", advice));
        cured.run(context -> assertThat(context).hasNotFailed());
    }

    private static ApplicationContextRunner application() {
        Class<?>[] ours = List.of(
                        "RedlockClusterServiceAutoConfiguration",
                        "RedlockComponentAutoConfiguration",
                        "RedlockBeanAutoConfiguration",
                        "internal.lock.WithLockAutoConfiguration")
                .stream()
                .map(name -> ClassUtils.resolveClassName("io.camelredlock.springboot." + name, null))
                .toArray(Class<?>[]::new);
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, CamelAutoConfiguration.class))
                .withConfiguration(AutoConfigurations.of(ours))
                .withBean(LongTtl.class);
    }
}
