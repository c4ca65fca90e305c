// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.internal.cluster.leader.SimulatedNamespace;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class LeadershipDrainTest {

    private final CountDownLatch workMayEnd = new CountDownLatch(1);
    private final Journal journal = new Journal();

    @AfterEach
    void endWork() {
        workMayEnd.countDown();
    }

    @Test
    void aRemovedBusyRouteHasNotDrained() throws Exception {
        try (DefaultCamelContext context = new DefaultCamelContext()) {
            context.addRoutes(working());
            context.start();
            await().until(() -> journal.has("work begins"));
            RoutesByNamespace routes = new RoutesByNamespace();
            routes.addTo(context);
            CompletableFuture<Void> forced = new CompletableFuture<>();
            SimulatedNamespace around = new SimulatedNamespace() {
                @Override
                public void abandon() {
                    forced.complete(null);
                }
            };

            LeadershipDrain drain = new LeadershipDrain(
                    around, DrainableRoutes.atStop("orders", routes, Runnable::run), DrainReason.STOP, true);
            drain.start();
            context.getRouteController().stopRoute("work", 1, TimeUnit.SECONDS);
            context.removeRoute("work");
            IntStream.range(0, 10).forEach(time -> drain.accept(drain.look()));

            assertThat(forced).succeedsWithin(PATIENCE);
            assertThat(drain.drained().toCompletableFuture()).isNotDone();
            workMayEnd.countDown();
        }
    }

    private RouteBuilder working() {
        return new RouteBuilder() {
            @Override
            public void configure() {
                from("timer:work?delay=0&repeatCount=1").routeId("work").process(journal.workUntil(workMayEnd, "work"));
            }
        };
    }
}
