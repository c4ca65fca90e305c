// SPDX-License-Identifier: Apache-2.0
package application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RouteFinding;
import io.camelredlock.testkit.FreePorts;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.apache.camel.CamelContext;
import org.apache.camel.ServiceStatus;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.Test;

@QuarkusTest
@TestProfile(FindingsTest.WithoutRedis.class)
class FindingsTest {

    public static class WithoutRedis implements QuarkusTestProfile {

        @Override
        public Map<String, String> getConfigOverrides() {
            return Map.of(
                    "camel.main.auto-startup", "false",
                    "camel.routecontroller.enabled", "false",
                    "camel.cluster.redlock.nodes", "localhost:" + FreePorts.next(),
                    "camel.redlock.acknowledged.auditNotes", "Files-Remembered-In-Memory, open-groups");
        }
    }

    @Inject
    CamelContext camel;

    @Test
    void onlyAnOpenFindingIsListed() throws Exception {
        RedlockAdmin admin = new RedlockAdmin(camel, null, "a test");
        assertEquals(ServiceStatus.Stopped, camel.getRouteController().getRouteStatus("inbox"));
        assertEquals(List.of(), admin.findings());

        RouteBuilder.addRoutes(
                camel,
                routes -> routes.from("master:notes:file:{{inbox}}/notes?noop=true&preMove=busy")
                        .routeId("auditNotes")
                        .log("Importing a note"));

        assertEquals(
                List.of("pre-move"),
                admin.findings().stream().map(RouteFinding::id).toList());
    }
}
