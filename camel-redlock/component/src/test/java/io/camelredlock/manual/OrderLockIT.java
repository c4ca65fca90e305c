// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.testkit.RedisNodes;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Message;
import org.apache.camel.Processor;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.Test;

/** Runs the manual's lock per order with default options. */
final class OrderLockIT {

    @Test
    void answersWhetherTheOrderIsFreeTakenOrUnreachable() throws Exception {
        RedlockClusterService cluster = new RedlockClusterService();
        try (RedisNodes redis = RedisNodes.start(1);
                CamelContext camel = new DefaultCamelContext()) {
            cluster.setNodes(redis.addresses());
            cluster.setKeyPrefix("redlock:");
            camel.addService(cluster);
            camel.getRegistry().bind("orders", (Processor)
                    exchange -> exchange.getIn().setHeader(Exchange.HTTP_RESPONSE_CODE, 200));
            camel.addRoutes(new ChangeOrderRoute());
            camel.start();
            assertThat(change(camel, 8)).isEqualTo(200);

            assertThat(cluster.redlock().tryAcquire("order-7")).isPresent();
            assertThat(change(camel, 7)).isEqualTo(409);

            redis.get(0).kill();

            assertThat(change(camel, 7)).isEqualTo(503);
        }
    }

    private static Object change(CamelContext camel, int order) {
        Message reply = camel.createFluentProducerTemplate()
                .withHeader("orderId", order)
                .to("direct:change-order")
                .send()
                .getMessage();
        return reply.getHeader(Exchange.HTTP_RESPONSE_CODE);
    }
}
