// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.workflow;

import org.apache.camel.builder.RouteBuilder;

/** The third step, in its own JVM. It adopts the lock from the message and hands it over again. */
final class ChargeRoute extends RouteBuilder {

    private final String queue;
    private final OrderTable orders;
    private final Runnable pause;

    ChargeRoute(String queue, OrderTable orders, Runnable pause) {
        this.queue = queue;
        this.orders = orders;
        this.pause = pause;
    }

    @Override
    public void configure() {
        onException(StaleStepException.class)
                .handled(true)
                .process(exchange -> System.out.println("REFUSED " + exchange.getProperty("CamelExceptionCaught")));

        from(queue)
                .to("redlock:orders?lockName=order-${header.order}&operation=adoptOrAcquire")
                .process(new WriteStep("charge", orders, pause))
                .to("redlock:orders?lockName=order-${header.order}&operation=handover&handoverTtl=20s")
                .to("jms:ship");
    }
}
