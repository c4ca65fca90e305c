// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.component.fixture.TestRoutes;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.Processor;
import org.apache.camel.SuspendableService;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.processor.aggregate.GroupedBodyAggregationStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * At a stop, a route from {@code redlock:} hears {@code lost} after the work of its namespace, and before Camel stops
 * routes.
 */
@Tag("slow")
@Tag("camel-contract")
final class LossAfterWorkIT extends LeavingLeader {

    @Test
    void itHearsAfterTheExchangesAndGroupsOfItsOwnNamespaceWhateverElseHappens() throws Exception {
        a.service.setTtl(20_000);
        a.route(TestRoutes.master("bills", "bills", exchange -> {})).route(observer("bills", exchange -> {}));
        startWork(exchange -> {});
        awaitEntry("bills gained");

        CompletableFuture<Void> stop = beginToEnd("stop");
        awaitEntry("bills lost");
        SuspendableService observer =
                (SuspendableService) a.context.getRoute("observes orders").getConsumer();
        observer.suspend();
        observer.resume(); // makes it look at the namespace
        assertThatItKeepsTheLease();
        workMayEnd.countDown();

        assertThat(stop).succeedsWithin(PATIENCE);
        assertThat(journal.entries()).endsWith("bills lost", "work ends", "delivers", "orders lost");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ttl", "timeout"})
    void workThatEndsAtLostGetsItAfterTheShorterOfTtlAndTimeout(String shorter) throws Exception {
        if (shorter.equals("ttl")) {
            a.withShortTtl();
        } else {
            a.context.getShutdownStrategy().setTimeout(4);
        }
        startWork(exchange -> {
            assertThatItKeepsTheLease();
            journal.write("Camel stops: " + a.context.isStopping());
            workMayEnd.countDown();
        });

        end("stop");

        assertThat(journal.entries()).containsSubsequence("orders lost", "Camel stops: false", "work ends");
    }

    private void startWork(Processor onLost) throws Exception {
        a.route(observer("orders", onLost));
        start(r -> r.from("master:orders:timer:work?delay=0&repeatCount=1")
                .setBody(r.constant("order"))
                .process(journal.workUntil(workMayEnd, "work"))
                .aggregate(r.constant(1), new GroupedBodyAggregationStrategy())
                .completionSize(9)
                .forceCompletionOnStop()
                .process(journal.step("delivers")));
        awaitEntry("work begins");
        awaitEntry("orders gained");
    }

    private RouteBuilder observer(String namespace, Processor onLost) {
        return TestRoutes.of(r -> r.from("redlock:" + namespace)
                .routeId("observes " + namespace)
                .filter(r.body().in("gained", "lost"))
                .process(exchange ->
                        journal.write(namespace + " " + exchange.getMessage().getBody()))
                .filter(r.body().isEqualTo("lost"))
                .process(onLost));
    }
}
