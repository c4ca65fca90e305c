// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import org.apache.camel.Processor;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;

/** The routes that many tests need. Their timers fire every 20 ms. */
final class TestRoutes {

    private TestRoutes() {}

    static RouteBuilder of(LambdaRouteBuilder routes) {
        return new RouteBuilder() {
            @Override
            public void configure() throws Exception {
                routes.accept(this);
            }
        };
    }

    static RouteBuilder master(String namespace, String routeId, Processor step) {
        return of(r -> r.from("master:" + namespace + ":timer:" + routeId + "?delay=0&period=20")
                .routeId(routeId)
                .process(step));
    }

    /** The route "work" in the namespace "orders". */
    static RouteBuilder clustered(Processor step) {
        return of(r -> r.from("timer:work?delay=0&period=20")
                .routeId("work")
                .routePolicy(ClusteredRoutePolicy.forNamespace("orders"))
                .process(step));
    }
}
