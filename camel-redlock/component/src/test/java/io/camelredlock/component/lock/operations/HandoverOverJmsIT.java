// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.HandoverRefusedException;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A message carries a lease through a broker to another context. */
final class HandoverOverJmsIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(3);

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    @Test
    void theLockTravelsAndADuplicateIsRefused(RedisNodes nodes) throws Exception {
        try (LockContext giver = new LockContext(nodes);
                LockContext taker = new LockContext(nodes)) {
            giver.context.addComponent("jms", BROKER.component());
            giver.start(new RouteBuilder() {
                @Override
                public void configure() {
                    from("direct:give")
                            .to("redlock:orders")
                            .to("redlock:orders?operation=handover")
                            .to("jms:orders");
                }
            });
            taker.context.addComponent("jms", BROKER.transacted());
            taker.start(new RouteBuilder() {
                @Override
                public void configure() {
                    onException(HandoverRefusedException.class)
                            .handled(true)
                            .process(exchange -> taker.journal.write(reason(exchange)));
                    from("jms:orders")
                            .to("redlock:orders?operation=adopt")
                            .process(taker.observe("orders"))
                            .process(exchange -> {
                                throw new IllegalStateException("so that the message comes again");
                            });
                }
            });

            BROKER.awaitConsumer("orders"); // a handed-over lease expires soon
            giver.template().sendBody("direct:give", "an order");

            await().until(() -> taker.journal.entries().size() > 1);
            assertThat(taker.journal.entries()).hasSize(2).startsWith("held");
            assertThat(taker.journal.entries().get(1))
                    .as("released when the first exchange was over")
                    .isIn("TAKEN", "EXPIRED");
            taker.awaitFree("orders");
        }
    }

    private static String reason(Exchange exchange) {
        HandoverRefusedException refused =
                exchange.getProperty(Exchange.EXCEPTION_CAUGHT, HandoverRefusedException.class);
        return refused.reason().name();
    }
}
