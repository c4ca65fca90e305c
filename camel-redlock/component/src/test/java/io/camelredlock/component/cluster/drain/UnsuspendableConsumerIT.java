// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.component.fixture.TestRoutes;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.Consumer;
import org.apache.camel.Processor;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.support.DefaultConsumer;
import org.apache.camel.support.ProcessorEndpoint;
import org.apache.camel.util.function.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A server that Camel cannot suspend fails its running item at a change of leader, because it could not reply. The
 * manual's advice saves its work.
 */
@Tag("slow")
@Tag("camel-contract")
final class UnsuspendableConsumerIT extends LeavingLeader {

    @ParameterizedTest
    @ValueSource(strings = {"stop", "resign"})
    void theRunningItemFailsAtTheNextStepOfItsOwnRoute(String how) throws Exception {
        beginItem(true, this::addWork);

        CompletableFuture<Void> end = beginToEnd(how);
        awaitEntry("steps have stopped");
        workMayEnd.countDown();

        awaitEntry("item fails");
        assertThat(journal.entries()).doesNotContain("saves");
        assertThat(end).succeedsWithin(PATIENCE);
    }

    @ParameterizedTest
    @CsvSource({"stop, true", "stop, false", "resign, true", "disable, false"})
    void behindDirectItsWorkEndsBeforeTheReleaseAlthoughItFails(String how, boolean consumerWaits) throws Exception {
        a.route(TestRoutes.of(r -> addWork(r.from("direct:work"))));
        beginItem(consumerWaits, route -> route.to("direct:work"));

        CompletableFuture<Void> end = beginToEnd(how);
        awaitEntry("steps have stopped");
        assertThatItKeepsTheLease();
        workMayEnd.countDown();

        awaitEntry("item fails");
        assertThat(journal.entries()).containsSubsequence("saves", "item fails");
        assertThat(end).succeedsWithin(PATIENCE);
    }

    private void addWork(RouteDefinition route) {
        route.process(journal.workUntil(workMayEnd, "item")).process(journal.step("saves"));
    }

    private void beginItem(boolean consumerWaits, ThrowingConsumer<RouteDefinition, Exception> addSteps)
            throws Exception {
        a.context.addEndpoint("feed://items", new ProcessorEndpoint("feed://items", a.context, _ -> {}) {
            @Override
            public Consumer createConsumer(Processor steps) {
                return new OneItem(this, steps, consumerWaits);
            }
        });
        start(r -> addSteps.accept(r.from("master:orders:feed://items").routeId("work")));
        awaitEntry("item begins");
    }

    private final class OneItem extends DefaultConsumer {
        private final boolean waits;
        private final Thread reader = new Thread(this::deliver);

        OneItem(ProcessorEndpoint endpoint, Processor steps, boolean waits) {
            super(endpoint, steps);
            this.waits = waits;
        }

        @Override
        public boolean isHostedService() {
            return true;
        }

        @Override
        protected void doStart() throws Exception {
            super.doStart();
            reader.start();
        }

        @Override
        protected void doStop() throws Exception {
            super.doStop();
            journal.write("steps have stopped");
            if (waits) {
                reader.join();
            }
        }

        private void deliver() {
            boolean failed = getAsyncProcessor()
                    .processAsync(createExchange(false))
                    .join()
                    .isFailed();
            journal.write(failed ? "item fails" : "item succeeds");
        }
    }
}
