// SPDX-License-Identifier: Apache-2.0
package application;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Checks what src-docs/start/add-the-starter.md#your-tests says. */
@SpringBootTest
class TestSettingsTest {

    @Test
    void onlyTheNodesChange(@Autowired RedlockClusterService service) {
        assertThat(service.getNodes()).isEqualTo("embedded");
        assertThat(service.getKeyPrefix()).isEqualTo("redlock-shop:");
    }

    @Test
    void theNodesOfATestWin() {
        new ApplicationContextRunner()
                .withInitializer(new ConfigDataApplicationContextInitializer())
                .withPropertyValues("camel.cluster.redlock.nodes=own.invalid")
                .run(spring -> assertThat(spring.getEnvironment().getProperty("camel.cluster.redlock.nodes"))
                        .isEqualTo("own.invalid"));
    }
}
