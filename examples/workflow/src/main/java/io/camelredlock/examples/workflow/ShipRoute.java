// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.workflow;

import org.apache.camel.builder.RouteBuilder;

/** The last step, in a third JVM. The lock is released when the exchange completes. */
final class ShipRoute extends RouteBuilder {

    private final OrderTable orders;

    ShipRoute(OrderTable orders) {
        this.orders = orders;
    }

    @Override
    public void configure() {
        from("jms:ship?transacted=true")
                .to("redlock:orders?lockName=order-${header.order}&operation=adoptOrAcquire")
                .process(new WriteStep("ship", orders, () -> {}));
    }
}
