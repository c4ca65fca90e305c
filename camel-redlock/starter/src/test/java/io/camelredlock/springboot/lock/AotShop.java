// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Redlock;
import java.util.ArrayList;
import java.util.List;
import org.springframework.aot.AotDetector;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Fails unless it runs on generated code, and its method has a lock whose loss rolls it back. */
@EnableAutoConfiguration
@Import({Shop.Application.class, Shop.Transactions.class})
public class AotShop {

    public static void main(String[] arguments) {
        try (ConfigurableApplicationContext spring = SpringApplication.run(AotShop.class, arguments)) {
            Redlock redlock = spring.getBean(Redlock.class);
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
        }
    }
}
