// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.job;

import io.camelredlock.component.RedlockIdempotentRepository;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class Repositories {

    @Bean
    RedlockIdempotentRepository once() {
        RedlockIdempotentRepository once = new RedlockIdempotentRepository("orders");
        once.setRetention(Duration.ofDays(2).toMillis());
        return once;
    }
}
