// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.TestPropertySource;

/** Runs the manual's test on the settings of the guide for production. */
@TestPropertySource(
        properties = {
            "spring.config.import=classpath:production/application.properties",
            "REDIS_PASSWORD=any",
            "SENTINEL_PASSWORD=any",
            "inbox=target/inbox"
        })
@Tag("thorough")
final class FindingsOfProductionTest extends FindingsTest {

    @Test
    void thePresetIsInForce(@Autowired RedlockClusterService service) {
        assertThat(service.getPreset()).asString().isEqualToIgnoringCase("failover");
    }
}
