// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.workflow;

import org.apache.camel.builder.RouteBuilder;

/** The first two steps, on two threads. The lock follows the exchange through {@code seda} and is then handed over. */
final class ReserveRoute extends RouteBuilder {

    private final OrderTable orders;

    ReserveRoute(OrderTable orders) {
        this.orders = orders;
    }

    @Override
    public void configure() {
        from("jms:orders?concurrentConsumers=4")
                .to("redlock:orders?lockName=order-${header.order}&timeout=2m")
                .process(new WriteStep("reserve", orders, () -> {}))
                .to("seda:reserved");

        from("seda:reserved")
                .process(new WriteStep("pack", orders, () -> {}))
                .to("redlock:orders?lockName=order-${header.order}&operation=handover&handoverTtl=20s")
                .to("jms:charge");
    }
}
