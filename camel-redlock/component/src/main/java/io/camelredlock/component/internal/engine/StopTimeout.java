// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.engine;

import io.camelredlock.component.internal.options.Durations;
import java.time.Duration;
import java.util.Optional;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.ShutdownStrategy;

/** How long a stop waits for Java code under a lock: Camel's shutdown timeout, or Spring's if the application has set a shorter one. */
final class StopTimeout {

    private static final String OF_SPRING = "spring.lifecycle.timeout-per-shutdown-phase";

    private final CamelContext context;
    private final Optional<Duration> spring;

    /** Reads the setting now, because a stopping context may no longer resolve it. */
    StopTimeout(CamelContext context) {
        this.context = context;
        spring = context.getPropertiesComponent()
                .resolveProperty(OF_SPRING)
                .filter(text -> !text.isBlank())
                .map(text -> Durations.parse(OF_SPRING, text));
    }

    /** Zero if the routes have used up the time. */
    Duration get() {
        ShutdownStrategy camel = context.getShutdownStrategy();
        Duration ofCamel = camel.isTimeoutOccurred()
                ? Duration.ZERO
                : Duration.ofMillis(camel.getTimeUnit().toMillis(camel.getTimeout()));
        return spring.filter(shorter -> shorter.compareTo(ofCamel) < 0).orElse(ofCamel);
    }
}
