// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.testkit.RedisNodes;
import java.time.Instant;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.spring.boot.CamelAutoConfiguration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Two applications on one Redis have a job with the same name. Only their prefixes keep them apart. */
@Tag("thorough")
final class KeyPrefixIT {

    @AutoClose
    private static final RedisNodes REDIS = RedisNodes.start(1);

    @EnableScheduling
    static class Cleanup {

        private final Set<Instant> ticks;

        Cleanup(Set<Instant> ticks) {
            this.ticks = ticks;
        }

        @Scheduled(cron = "* * * * * *")
        @OncePerTick("cleanup")
        void run() {
            ticks.add(CurrentTick.get().time());
        }
    }

    private final Set<Instant> ofShop = ConcurrentHashMap.newKeySet();
    private final Set<Instant> ofBilling = ConcurrentHashMap.newKeySet();

    @Test
    void withPrefixesOfTheirOwnBothRunTheSameTick() {
        application(ofShop, "cluster", "camel.cluster.redlock.key-prefix=redlock-shop:")
                .run(shop -> application(ofBilling, "cluster", "camel.cluster.redlock.key-prefix=redlock-billing:")
                        .run(billing -> await().until(() -> !Collections.disjoint(ofShop, ofBilling))));
    }

    @ParameterizedTest
    @CsvSource({
        "cluster, spring.application.name=shop, must write redlock:",
        "component, spring.application.name=shop, must write redlock:",
        "cluster, camel.cluster.key-prefix=redlock-shop:, keyPrefix is not set",
        "cluster, camel.component.redlock.key-prefix=redlock-shop:, keyPrefix is not set",
        "component, camel.cluster.redlock.key-prefix=redlock-shop:, keyPrefix is not set",
        "cluster, camel.cluster.redlock.key-prefix=${UNSET_PREFIX:}, keyPrefix [] is empty"
    })
    void withoutAPrefixInItsPlaceTheStartFailsAndNoJobRuns(String owner, String setting, String advice) {
        application(ofShop, owner, setting)
                .run(shop -> assertThat(shop).getFailure().hasStackTraceContaining(advice));

        assertThat(ofShop).isEmpty();
    }

    private static ApplicationContextRunner application(Set<Instant> ticks, String owner, String setting) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        AopAutoConfiguration.class,
                        CamelAutoConfiguration.class,
                        RedlockClusterServiceAutoConfiguration.class,
                        RedlockComponentAutoConfiguration.class,
                        RedlockBeanAutoConfiguration.class,
                        OncePerTickAutoConfiguration.class))
                .withBean(Cleanup.class, ticks)
                .withPropertyValues("camel." + owner + ".redlock.nodes=" + REDIS.addresses(), setting);
    }
}
