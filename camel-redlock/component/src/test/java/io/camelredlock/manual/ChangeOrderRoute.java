// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.TakeoverPendingException;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;

/** Changes an order under its lock. */
public class ChangeOrderRoute extends RouteBuilder {

    @Override
    public void configure() {
        onException(LockNotAcquiredException.class)
                .handled(true)
                .setHeader(Exchange.HTTP_RESPONSE_CODE, constant(409))
                .setBody(constant("Somebody else is changing this order. Try again."));

        onException(QuorumUnreachableException.class, TakeoverPendingException.class)
                .handled(true)
                .setHeader(Exchange.HTTP_RESPONSE_CODE, constant(503))
                .setBody(constant("Orders cannot be changed right now."));

        from("direct:change-order")
                .to("redlock:orders?lockName=order-${header.orderId}&timeout=2s")
                .to("bean:orders");
    }
}
