// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.testkit.FreePorts;
import org.apache.camel.CamelContext;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@DirtiesContext
@SpringBootTest(
        properties = {
            "camel.main.auto-startup=false", // no route starts
            "camel.routecontroller.enabled=false", // not by a supervising controller either
            "camel.main.endpoint-lazy-start-producer=true" // no producer connects
        })
class FindingsTest {

    @DynamicPropertySource
    static void withoutRedis(DynamicPropertyRegistry properties) {
        String nobody = "localhost:" + FreePorts.next();
        properties.add("camel.cluster.redlock.nodes", () -> nobody);
    }

    @Test
    void routesHaveNone(@Autowired CamelContext camel) {
        assertThat(new RedlockAdmin(camel, null, "a test").findings()).isEmpty();
    }
}
