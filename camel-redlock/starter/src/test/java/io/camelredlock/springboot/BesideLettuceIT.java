// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Redlock;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodesExtension;
import java.io.File;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettucePoolingClientConfiguration;

/** The starter in an application that already uses Spring Data Redis. */
@Tag("slow")
@Tag("camel-contract")
@ExtendWith(OutputCaptureExtension.class)
final class BesideLettuceIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    @EnableAutoConfiguration
    static class Shop {
        private final Redlock redlock;

        Shop(Redlock redlock) {
            this.redlock = redlock;
        }

        static ConfigurableApplicationContext start(String address, String... properties) {
            return new SpringApplicationBuilder(Shop.class)
                    .web(WebApplicationType.NONE)
                    // The properties file of the other tests turns Spring Data off.
                    .properties(
                            "spring.config.name=none",
                            "camel.cluster.redlock.key-prefix=redlock:",
                            "spring.data.redis.url=redis://" + address)
                    .properties(properties)
                    .run();
        }

        /** Takes an address. */
        public static void main(String... arguments) throws Exception {
            try (ConfigurableApplicationContext shop = start(arguments[0], "camel.cluster.redlock.enabled=true")) {
                Redlock redlock = shop.getBean(Shop.class).redlock;
                Object lettuce = shop.getBean(LettuceConnectionFactory.class).getClientConfiguration();
                System.out.println(redlock.use(redlock.request("order"), (lease, signal) -> "locked") + ", pooled: "
                        + (lettuce instanceof LettucePoolingClientConfiguration));
            }
        }
    }

    /** The POM keeps the pool from an application, but other tests bring it to this class path. */
    @Test
    @Tag("scenario")
    void locksWorkWithoutCommonsPoolAndLettuceHasNone() {
        List<String> lines = new CopyOnWriteArrayList<>();
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.contains("commons-pool2"))
                .filter(entry -> !entry.contains("commons-dbcp2")) // other tests bring it, and it needs the pool
                .collect(Collectors.joining(File.pathSeparator));

        try (JvmProcess shop = JvmProcess.of(Shop.class)
                .classPath(classPath)
                .jvmOptions("-XX:TieredStopAtLevel=1")
                .arguments(REDIS.nodes().addresses())
                .onLine(lines::add)
                .onErrorLine(lines::add)
                .start()) {
            assertThat(shop.awaitExit(PATIENCE.multipliedBy(4))).as("%s", lines).hasValue(0);
        }

        assertThat(lines).contains("locked, pooled: false");
    }

    @Test
    void aMissingEngineNamesTheProperty(CapturedOutput log) {
        assertThatThrownBy(() -> Shop.start(REDIS.nodes().addresses()))
                .hasRootCauseInstanceOf(NoSuchBeanDefinitionException.class);

        assertThat(log.getAll()).contains("camel.cluster.redlock.enabled=true").doesNotContain("defining a bean");
    }
}
