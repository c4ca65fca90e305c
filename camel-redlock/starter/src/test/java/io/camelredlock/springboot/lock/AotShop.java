// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Redlock;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.springframework.aot.AotDetector;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import redis.clients.jedis.Jedis;

/**
 * Fails unless it runs on generated code, its method has a lock whose loss rolls it back, and the end of its Redis
 * fails only its readiness probe.
 */
@EnableAutoConfiguration
@Import({Shop.Application.class, Shop.Transactions.class})
public class AotShop {

    public static void main(String[] arguments) throws IOException {
        try (ConfigurableApplicationContext spring = SpringApplication.run(AotShop.class, arguments)) {
            Redlock redlock = spring.getBean(Redlock.class);
            await().atMost(PATIENCE).until(() -> health(spring, "/readiness") == 200);
            List<Integer> outcomes = new ArrayList<>();
            assertThatThrownBy(() -> spring.getBean(Shop.Orders.class).change("7", () -> {
                        assertThat(redlock.tryAcquire("order-7")).isEmpty();
                        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                            @Override
                            public void afterCompletion(int status) {
                                outcomes.add(status);
                            }
                        });
                        redlock.beforeCheckpoint();
                    }))
                    .isInstanceOf(LeaseLostException.class);
            assertThat(outcomes).containsExactly(TransactionSynchronization.STATUS_ROLLED_BACK);
            assertThat(AotDetector.useGeneratedArtifacts()).isTrue();

            stopRedis(spring.getEnvironment().getRequiredProperty("spring.data.redis.url"));
            await().atMost(PATIENCE).until(() -> health(spring, "/readiness") == 503);
            assertThat(health(spring, "")).isEqualTo(200);
        }
    }

    private static void stopRedis(String url) {
        try (Jedis redis = new Jedis(URI.create(url))) {
            redis.shutdown();
        }
    }

    private static int health(ConfigurableApplicationContext spring, String probe) throws IOException {
        String root =
                spring.getEnvironment().resolvePlaceholders("http://127.0.0.1:${local.server.port}/actuator/health");
        return ((HttpURLConnection) URI.create(root + probe).toURL().openConnection()).getResponseCode();
    }
}
