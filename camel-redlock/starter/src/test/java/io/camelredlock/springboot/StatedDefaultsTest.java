// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.RedlockEndpoint;
import io.camelredlock.core.RedlockOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual states a default where the reader meets its effect. These statements must be those of the code. */
final class StatedDefaultsTest {

    @ParameterizedTest
    @ValueSource(strings = {"spring-boot", "quarkus", "camel-main", "first-job", "first-lock"})
    void theFirstPagesSayHowLongTheFirstWaitLasts(String name) throws IOException {
        long seconds = RedlockOptions.defaults().longestMaxTtl().toSeconds();

        assertThat(page("start/" + name)).contains("for the first " + seconds + " s");
    }

    @Test
    void theGuideOnLocksSaysWhenOneWithoutWorkEnds() throws Exception {
        try (var camel = new DefaultCamelContext()) {
            Duration limit = Duration.ofMillis(
                    camel.getEndpoint("redlock:a", RedlockEndpoint.class).getMaxHold());

            assertThat(page("guides/order-lock")).contains("ends after " + limit.toMinutes() + " minutes in a queue");
        }
    }

    @Test
    void theTableOfUsualOptionsHasTheirDefaults() throws IOException {
        RedlockConfiguration defaults = new RedlockConfiguration();

        assertThat(page("redis/settings"))
                .contains(
                        "| `ttl` | `" + defaults.getTtl() / 1000 + "s` |",
                        "| `timeout` | `" + defaults.getTimeout() / 1000 + "s` |");
    }

    private static String page(String name) throws IOException {
        return Files.readString(Path.of("../../src-docs", name + ".md"));
    }
}
