// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outline;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.fixture.DeadNodes;
import io.camelredlock.component.fixture.WithoutRedis;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("camel-contract")
final class StartWarningsTest extends WithoutRedis {

    @ParameterizedTest
    @CsvSource({"master:n:kamelet:poll, 1", "kamelet:poll, 0", "master:n:direct:in, 0"})
    void masterCannotControlTheSourceOfAKamelet(String from, int warnings) throws Exception {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(DeadNodes.dead(1));
        context.addService(service);

        RouteOutline outline = outlineOf(r -> {
            r.routeTemplate("poll").from("timer:poll?delay=3600000").to("kamelet:sink");
            r.from(from).log("polled");
        });

        assertThat(StartWarnings.of(outline))
                .hasSize(warnings)
                .allMatch(text -> text.contains("Kamelet behind master:"));
    }
}
