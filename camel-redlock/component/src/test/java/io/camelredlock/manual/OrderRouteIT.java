// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockConstants;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.mock.MockEndpoint;
import org.apache.camel.test.junit5.CamelTestSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The manual's test with camel-test-junit5. A takeover wait would outlast the time limit. */
@Timeout(15)
class OrderRouteIT extends CamelTestSupport {

    @Override
    protected CamelContext createCamelContext() throws Exception {
        RedlockClusterService cluster = new RedlockClusterService();
        cluster.setNodes("embedded");
        CamelContext camel = super.createCamelContext();
        camel.addService(cluster);
        return camel;
    }

    @Override
    protected RouteBuilder createRouteBuilder() {
        return new RouteBuilder() {
            @Override
            public void configure() {
                from("direct:orders")
                        .to("redlock:orders?lockName=order-${body}")
                        .to("mock:locked");
            }
        };
    }

    @Test
    void locksTheOrder() throws InterruptedException {
        MockEndpoint locked = getMockEndpoint("mock:locked");
        locked.expectedHeaderReceived(RedlockConstants.ACQUIRED, true);

        template.sendBody("direct:orders", "42");

        locked.assertIsSatisfied();
    }
}
