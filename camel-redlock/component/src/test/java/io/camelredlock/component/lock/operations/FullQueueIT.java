// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.OneLockContext;
import java.util.Map;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ownership of a lock when a full seda queue rejects the exchange. */
@Tag("camel-contract")
@Tag("slow")
final class FullQueueIT extends OneLockContext {

    private static final String QUEUE = "seda:work?size=1&waitForTaskToComplete=Never";

    @BeforeEach
    void fillTheQueue() throws Exception {
        locks.start(new RouteBuilder() {
            @Override
            public void configure() {
                from("direct:once").toD("redlock:order-${header.id}").to(QUEUE);
                from("direct:again")
                        .errorHandler(defaultErrorHandler()
                                .maximumRedeliveries(-1)
                                .redeliveryDelay(50)
                                .onRedelivery(exchange -> workMayEnd.countDown()))
                        .toD("redlock:order-${header.id}")
                        .to(QUEUE);
                from("direct:later")
                        .toD("redlock:order-${header.id}")
                        .to("direct:queue")
                        .process(locks.journal.step("after"));
                from("direct:queue")
                        .errorHandler(noErrorHandler())
                        .to("seda:elsewhere?waitForTaskToComplete=Never")
                        .throwException(new IllegalStateException("on purpose"));
                from("seda:elsewhere")
                        .process(locks.journal.workUntil(workMayEnd, "elsewhere"))
                        .process(locks.observe("order-4"));
                from("seda:work?size=1")
                        .process(locks.journal.workUntil(workMayEnd, "work"))
                        .process(exchange -> locks.journal.write(exchange.getMessage()
                                        .getHeader("id") + " "
                                + locks.isHeld("order-" + exchange.getMessage().getHeader("id"))));
            }
        });
        send("direct:once", 1);
        await().until(() -> locks.journal.has("work begins"));
        send("direct:once", 2);
    }

    private Exchange send(String uri, int id) {
        return locks.send(uri, Map.of("id", id));
    }

    @Test
    void anExchangeThatIsRefusedReleases() {
        assertThat(send("direct:once", 3).getException()).hasMessageContaining("full");

        locks.awaitFree("order-3");
        assertThat(locks.isHeld("order-2")).as("that of an exchange that waits").isTrue();
    }

    @Test
    void aRetriedExchangeKeepsItsLock() {
        assertThat(send("direct:again", 3).getException()).isNull();

        await().until(() -> locks.journal.has("3 true"));
        locks.awaitFree("order-3");
    }

    @Test
    void aLaterFailureLeavesTheLockWithTheQueue() {
        assertThat(send("direct:later", 4).getException()).hasMessage("on purpose");

        await().until(() -> locks.journal.has("elsewhere begins"));
        workMayEnd.countDown();

        await().until(() -> locks.journal.has("held"));
    }

    @Test
    void aStepThatFailsAfterItsSendLeavesTheLockWithAQueueThatIsReadLater() throws Exception {
        RouteBuilder.addRoutes(locks.context, r -> {
            r.from("direct:unread").toD("redlock:order-${header.id}").process(order -> {
                locks.template().send("seda:unread?waitForTaskToComplete=Never", order);
                throw new IllegalStateException("on purpose");
            });
            r.from("seda:unread")
                    .routeId("unread")
                    .autoStartup(false)
                    .process(any -> locks.journal.write("leases " + holdersOf("order-5")));
        });
        assertThat(send("direct:unread", 5).getException()).hasMessage("on purpose");

        locks.context.getRouteController().startRoute("unread");

        await().untilAsserted(() -> assertThat(locks.journal.entries()).contains("leases 1"));
    }

    private long holdersOf(String name) {
        return locks.component().redlock().admin().leases().stream()
                .filter(held ->
                        held.lease().isValid() && held.lease().resources().contains(name))
                .count();
    }
}
