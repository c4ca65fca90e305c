// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.setup;

import static io.camelredlock.component.fixture.DeadNodes.dead;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConfiguration;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.camel.CamelContext;
import org.apache.camel.main.Main;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Camel Main takes an empty value for our properties, as Spring Boot does. */
@Tag("camel-contract")
final class EmptyPropertiesTest {

    private final Main main = new Main();

    @TempDir
    Path folder;

    @AfterEach
    void stopMain() {
        main.stop();
    }

    @ParameterizedTest
    @CsvSource({"cluster, ''", "component, ''", "cluster, {{env:NO_SUCH_VARIABLE:}}"})
    void anEmptyPasswordIsNoneAndAnotherOptionKeepsItsDefault(String owner, String empty) throws Exception {
        CamelContext context = started("""
                camel.main.profile = prod
                camel.OWNER.redlock.nodes = %s
                camel.OWNER.redlock.key-prefix = redlock:
                camel.OWNER.redlock.password = %s
                camel.OWNER.redlock.max-ttl =
                """.formatted(dead(1), empty).replace("OWNER", owner));

        RedlockComponent component = context.getComponent("redlock", RedlockComponent.class);
        RedlockConfiguration options = owner.equals("cluster")
                ? requireNonNull(context.hasService(RedlockClusterService.class))
                        .getConfiguration()
                : component.getConfiguration();
        assertThat(options.getPassword()).isNullOrEmpty();
        assertThat(options.getMaxTtl()).isNull();
        assertThat(component.redlock().nodeConditions()).containsOnlyKeys(dead(1));
    }

    @Test
    void anEmptyPrefixIsStillRefused() {
        assertThatThrownBy(() -> started("camel.cluster.redlock.key-prefix=\ncamel.cluster.redlock.nodes=" + dead(1)))
                .hasStackTraceContaining("keyPrefix [] is empty");
    }

    @Test
    void thePropertiesOfOthersStayAsTheyAre() {
        assertThatThrownBy(() -> started("camel.component.seda.queue-size="))
                .hasStackTraceContaining("because value is empty");
    }

    private CamelContext started(String properties) throws Exception {
        main.setPropertyPlaceholderLocations(
                "file:" + Files.writeString(folder.resolve("shop.properties"), properties));
        main.start();
        return main.getCamelContext();
    }
}
