// SPDX-License-Identifier: Apache-2.0
package application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.Set;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.support.DefaultExchange;
import org.junit.jupiter.api.Test;

@QuarkusTest
class ThreadsTest {

    @Inject
    CamelContext camel;

    @Test
    void workOnOurThreadsHasTheClassLoaderOfTheApplication() throws Exception {
        Thread caller = Thread.currentThread();
        ClassLoader ofApplication = caller.getContextClassLoader();
        Set<ClassLoader> seen = new HashSet<>();
        RouteBuilder.addRoutes(
                camel,
                routes -> routes.from("file:target/never?initialDelay=3600000")
                        .routeId("order")
                        .toD("redlock:order-${body}?timeout=60s&synchronous=false")
                        .filter(any -> Thread.currentThread() != caller) // a quick grant leaves the work there
                        .process(any -> seen.add(Thread.currentThread().getContextClassLoader())));
        Processor route = camel.getRoute("order").getProcessor();

        try {
            for (int order = 0; order < 20; order++) {
                Exchange exchange = new DefaultExchange(camel);
                exchange.getMessage().setBody(order);
                route.process(exchange);
            }
        } finally {
            camel.getRouteController().stopRoute("order");
            camel.removeRoute("order");
        }

        assertEquals(Set.of(ofApplication), seen);
    }
}
