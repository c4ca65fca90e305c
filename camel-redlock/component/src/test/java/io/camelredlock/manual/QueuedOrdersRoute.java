// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import org.apache.camel.builder.RouteBuilder;

/** Changes the orders of a queue under their locks. */
public class QueuedOrdersRoute extends RouteBuilder {

    @Override
    public void configure() {
        from("jms:orders?transacted=true&lazyCreateTransactionManager=false")
                .to("redlock:orders?lockName=order-${header.orderId}")
                .to("bean:orders");
    }
}
