// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RouteFinding;
import io.camelredlock.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.util.json.JsonObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Camel finds the acknowledgements among Spring's properties, and the actuator shows both lists. */
@Tag("camel-contract")
final class AcknowledgedFindingsTest {

    @EnableAutoConfiguration
    static class Application extends RouteBuilder {

        @Override
        public void configure() {
            for (String id : List.of("auditNotes", "paid-orders", "returns", "my.route")) {
                from("master:inbox:file:{{inbox}}/" + id + "?noop=true&preMove=busy")
                        .routeId(id)
                        .log("works");
            }
        }
    }

    @Test
    void inAYamlListOrInOneLine(@TempDir Path folder) throws Exception {
        Path yaml = Files.writeString(folder.resolve("application.yaml"), """
                camel:
                  redlock:
                    acknowledged:
                      auditNotes:
                        - files-remembered-in-memory
                        - PRE-MOVE
                      paid-orders: files-remembered-in-memory, pre-move
                      returns: [files-remembered-in-memory]
                      "[my.route]": [files-remembered-in-memory, pre-move]
                """);

        try (ConfigurableApplicationContext spring = start(yaml, folder)) {
            JsonObject overview = new ActuatorClient(spring).get("").json();

            assertThat(new RedlockAdmin(spring.getBean(CamelContext.class), null, "a test").findings())
                    .map(RouteFinding::id)
                    .containsExactly("pre-move");
            assertThat(ActuatorClient.first(overview, "findings"))
                    .containsAllEntriesOf(Map.of("id", "pre-move", "routeId", "returns"))
                    .hasEntrySatisfying(
                            "cure", cure -> assertThat(cure).asString().startsWith("Remove preMove"));
            assertThat(overview.<List<Object>>getCollection("acknowledged")).hasSize(7);
        }
    }

    private static ConfigurableApplicationContext start(Path yaml, Path inbox) {
        return new SpringApplicationBuilder(Application.class)
                .properties(
                        "spring.config.import=" + yaml.toUri(),
                        "inbox=" + inbox,
                        "camel.main.auto-startup=false",
                        "camel.cluster.redlock.nodes=localhost:" + FreePorts.next(),
                        "management.endpoints.web.exposure.include=redlock",
                        "server.address=127.0.0.1",
                        "server.port=0")
                .run();
    }
}
