// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.workflow;

import org.apache.camel.builder.RouteBuilder;

/**
 * The first two steps, on two threads and under one lock, which is then handed over. The route waits for {@code seda},
 * because a crash would lose an order that the broker has given up and that only a queue in memory still has.
 */
final class ReserveRoute extends RouteBuilder {

    private final OrderTable orders;

    ReserveRoute(OrderTable orders) {
        this.orders = orders;
    }

    @Override
    public void configure() {
        from("jms:orders?transacted=true&concurrentConsumers=4")
                .to("redlock:orders?lockName=order-${header.order}&timeout=2m")
                .process(new WriteStep("reserve", orders, () -> {}))
                .to("seda:reserved?waitForTaskToComplete=Always")
                .to("redlock:orders?lockName=order-${header.order}&operation=handover&handoverTtl=20s")
                .to("jms:charge");

        from("seda:reserved").process(new WriteStep("pack", orders, () -> {}));
    }
}
