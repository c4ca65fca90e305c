// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RouteFinding;
import io.camelredlock.component.fixture.DeadNodes;
import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.AfterEach;

/** The set-up of tests that ask for the findings of routes which never run, and reach neither Redis nor a broker. */
abstract class RoutesAtRest {

    final TestMember member = TestMember.of(DeadNodes.dead(1), "a");

    @AfterEach
    void stopMember() {
        member.close();
    }

    /** Returns {@code ROUTE:ID} for each finding. */
    List<String> findingsOf(LambdaRouteBuilder routes) throws Exception {
        member.context.setAutoStartup(false);
        member.addService().route(TestRoutes.of(routes)).start();
        return Findings.of(member.context);
    }

    String cureOf(String routeId) {
        return new RedlockAdmin(member.context, null, "a test")
                .findings().stream()
                        .filter(found -> found.routeId().equals(routeId))
                        .map(RouteFinding::cure)
                        .collect(Collectors.joining(" "));
    }

    static RouteDefinition led(RouteBuilder routes, String id, String uri) {
        return routes.from("master:orders:" + uri).routeId(id).log(id);
    }

    static RouteDefinition underPolicy(RouteBuilder routes, String id, String uri) throws Exception {
        return routes.from(uri)
                .routeId(id)
                .routePolicy(ClusteredRoutePolicy.forNamespace("orders"))
                .log(id);
    }
}
