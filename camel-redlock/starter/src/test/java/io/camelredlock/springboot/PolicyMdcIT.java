// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.testkit.RedisNodes;
import java.util.Objects;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.DefaultExchange;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

/** Lives here because the logger of the component's tests has no MDC. */
class PolicyMdcIT {

    @Test
    void aBlockSeesTheMdcOfItsOwnExchange() throws Exception {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("block");
        try (RedisNodes nodes = RedisNodes.start(1);
                CamelContext camel = new DefaultCamelContext()) {
            RedlockConfiguration options =
                    camel.getComponent("redlock", RedlockComponent.class).getConfiguration();
            options.setNodes(nodes.addresses());
            options.setKeyPrefix("redlock:");
            RouteBuilder.addRoutes(
                    camel,
                    r -> r.from("timer:never?delay=600000")
                            .routeId("in")
                            .process(exchange ->
                                    MDC.put("order", exchange.getMessage().getBody(String.class)))
                            .policy(policy)
                            .process(exchange -> exchange.getMessage().setBody("logged " + MDC.get("order"))));
            camel.start();

            for (int order = 0; order < 10; order++) {
                Exchange exchange = new DefaultExchange(camel);
                exchange.getMessage().setBody(order);
                Objects.requireNonNull(camel.getRoute("in")).getProcessor().process(exchange);
                assertThat(exchange.getMessage().getBody()).isEqualTo("logged " + order);
            }
        } finally {
            MDC.remove("order");
        }
    }
}
