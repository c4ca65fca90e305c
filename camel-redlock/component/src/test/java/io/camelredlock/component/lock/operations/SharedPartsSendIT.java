// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePattern;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.Builder;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A lock lasts for what the parts of a shared unit of work send to a queue, which Camel 4.24 does not report. */
@Tag("camel-contract")
final class SharedPartsSendIT extends OneLockContext {

    private static final String QUEUE = "seda:work";

    static Stream<Arguments> shapes() {
        return Stream.of(false, true)
                .flatMap(parallel -> Stream.of(
                        shape(
                                "split, parallel=" + parallel,
                                route -> route.split(Builder.constant("1,2"))
                                        .shareUnitOfWork()
                                        .parallelProcessing(parallel)
                                        .to(QUEUE)),
                        shape(
                                "routing slip, parallel=" + parallel,
                                route -> route.split(Builder.constant("1"))
                                        .shareUnitOfWork()
                                        .parallelProcessing(parallel)
                                        .routingSlip(Builder.constant(QUEUE + "," + QUEUE))),
                        shape(
                                "two sends of one processor, parallel=" + parallel,
                                route -> route.split(Builder.constant("1"))
                                        .shareUnitOfWork()
                                        .parallelProcessing(parallel)
                                        .process(SharedPartsSendIT::sendTwice)),
                        shape(
                                "multicast, parallel=" + parallel,
                                route -> route.multicast()
                                        .shareUnitOfWork()
                                        .parallelProcessing(parallel)
                                        .to(QUEUE, QUEUE)),
                        shape(
                                "recipients, parallel=" + parallel,
                                route -> route.recipientList(Builder.constant(QUEUE + "," + QUEUE))
                                        .shareUnitOfWork()
                                        .parallelProcessing(parallel))));
    }

    private static void sendTwice(Exchange part) throws Exception {
        try (ProducerTemplate template = part.getContext().createProducerTemplate()) {
            template.send(QUEUE, part);
            template.send(QUEUE, part);
        }
    }

    private static Arguments shape(String name, Consumer<RouteDefinition> parts) {
        return Arguments.of(name, parts);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("shapes")
    void eachQueuedPartRunsUnderTheLock(String name, Consumer<RouteDefinition> parts) throws Exception {
        startRoutes(r -> {
            parts.accept(r.from("direct:in").to("redlock:a").setExchangePattern(ExchangePattern.InOnly));
            r.from(QUEUE).process(part -> {
                workMayEnd.await();
                Lease lease = part.getProperty(RedlockConstants.LEASE, Lease.class);
                locks.journal.write(lease != null && lease.isValid() ? "held" : "free");
            });
        });

        locks.send("direct:in");
        workMayEnd.countDown();

        await().untilAsserted(() -> assertThat(locks.journal.entries()).hasSize(2));
        assertThat(locks.journal.entries()).containsOnly("held");
        locks.awaitFree("a");
    }
}
