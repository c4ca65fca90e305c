// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;
import org.apache.camel.main.Main;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.util.ClassUtils;

/**
 * Starts Camel Main with the console of its page and the profile "prod". It leaves out the HTTP server and the meters,
 * which need further jars.
 */
@Tag("slow")
@Tag("lengthy")
@Tag("camel-contract")
final class ConsoleInProdIT {

    private static final ManualPage PAGE = ManualPage.of("src-docs/start/camel-main.md");

    private final Main main = new Main();
    private final Properties settings = new Properties();

    @BeforeEach
    void copyTheConsole() throws IOException {
        assumeTrue(
                ClassUtils.isPresent("org.apache.camel.main.SecurityConfigurationProperties", null),
                "needs the security policy of Camel 4.22");
        settings.load(new StringReader(
                PrintedRoute.of(PAGE.toString(), "dev-console").snippet().code()));
        settings.keySet().removeIf(key -> !key.toString().contains("dev-console"));
        settings.setProperty("camel.main.profile", "prod");
        main.setInitialProperties(settings);
    }

    @AfterEach
    void stop() {
        main.stop();
    }

    @Test
    void theProfileRefusesTheConsole() {
        assertThatThrownBy(main::start).hasMessageContaining("Security policy");
    }

    @Test
    void thePageNamesWhatToAllow() throws IOException {
        settings.load(new StringReader(
                PAGE.find("`(camel\\.security\\.[^`]+)`").findFirst().orElseThrow()));

        main.start();

        assertThat(main.getCamelContext().isDevConsole()).isTrue();
    }
}
