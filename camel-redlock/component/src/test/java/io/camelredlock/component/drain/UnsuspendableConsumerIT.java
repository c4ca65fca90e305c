// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.drain;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.component.fixture.TestRoutes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.Consumer;
import org.apache.camel.Processor;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.Builder;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.support.DefaultConsumer;
import org.apache.camel.support.ProcessorEndpoint;
import org.apache.camel.support.service.ServiceHelper;
import org.apache.camel.util.function.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** At an orderly change of leader, a consumer that Camel cannot suspend stops before the steps of its {@code master:} route. */
@Tag("slow")
@Tag("camel-contract")
final class UnsuspendableConsumerIT extends LeavingLeader {

    /** When the stop of the consumer waits for its running exchange. */
    enum Waits {
        NEVER,
        BEFORE_STOPPING_STEPS,
        AFTER_STOPPING_STEPS
    }

    @ParameterizedTest
    @CsvSource({"stop, AFTER_STOPPING_STEPS", "resign, AFTER_STOPPING_STEPS", "suspend, NEVER", "disable, NEVER"})
    void theRunningItemAndItsGroupFinishBeforeTheRelease(String how, Waits waits) throws Exception {
        Processor steps = beginItem(
                waits,
                route -> route.aggregate(Builder.constant(1), AggregationStrategies.useLatest())
                        .completionSize(9)
                        .forceCompletionOnStop()
                        .process(journal.step("delivers")));

        CompletableFuture<Void> end = beginToEnd(how);
        awaitEntry("consumer stops");
        assertThatItKeepsTheLease();
        workMayEnd.countDown();

        awaitEndOfLease();
        assertThat(journal.entries()).contains("delivers");
        assertThat(steps).matches(ServiceHelper::isStopped);
        assertThat(end).succeedsWithin(PATIENCE);
    }

    @ParameterizedTest
    @CsvSource({"direct:groups, stop", "seda:groups, stop", "seda:clustered, disable"})
    void anItemThatCouldGetStuckBehindTheStepsFailsSoThatItsSourceRepeatsIt(String target, String how)
            throws Exception {
        a.route(TestRoutes.of(r -> {
            if (target.endsWith("groups")) {
                r.from(target)
                        .aggregate(r.constant(1), AggregationStrategies.useLatest())
                        .completionSize(9)
                        .forceCompletionOnStop()
                        .log("delivers");
            } else {
                r.from("master:orders:" + target).log("works");
            }
        }));
        beginItem(
                Waits.AFTER_STOPPING_STEPS,
                route -> route.process(journal.step("sends")).to(target));

        CompletableFuture<Void> end = beginToEnd(how);
        awaitEntry("consumer waits");
        workMayEnd.countDown();

        awaitEntry("consumer has stopped");
        assertThat(journal.entries()).doesNotContain("sends");
        assertThat(end).succeedsWithin(PATIENCE);
    }

    @Test
    void theStopOfASingleRouteDoesNotWaitBecauseCamelMayAbortIt() throws Exception {
        Processor steps = beginItem(Waits.AFTER_STOPPING_STEPS, route -> route.log("saves"));

        CompletableFuture<Void> end = beginToEnd("stopRoute");
        awaitEntry("consumer waits");

        assertThat(steps).matches(ServiceHelper::isStopped);
        workMayEnd.countDown();
        assertThat(end).succeedsWithin(PATIENCE);
    }

    @Test
    void theStepsRunAgainInTheNextTerm() throws Exception {
        beginItem(Waits.AFTER_STOPPING_STEPS, route -> route.process(journal.step("saves")));
        end("disable");
        awaitEntry("consumer stops");

        a.peek("orders").setDisabled(false);
        workMayEnd.countDown();

        await().atMost(PATIENCE).until(() -> journal.count("saves") == 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop", "disable"})
    void anEndlessLoopEndsAlthoughTheConsumerWaitsForIt(String how) throws Exception {
        workMayEnd.countDown();
        beginItem(
                Waits.AFTER_STOPPING_STEPS,
                route -> route.loopDoWhile(Builder.constant(true))
                        .delay(50)
                        .syncDelayed()
                        .end()
                        .log("waits"));

        assertThat(beginToEnd(how)).succeedsWithin(PATIENCE);

        awaitEndOfLease();
    }

    @Test
    void aConsumerThatWaitsBeforeItStopsTheStepsHasNoLimit() throws Exception {
        beginItem(Waits.BEFORE_STOPPING_STEPS, route -> route.process(journal.step("saves")));
        a.context.getShutdownStrategy().setTimeout(2); // the limit is half of this

        end("disable");
        awaitEntry("consumer stops");
        await().during(Duration.ofSeconds(2)).atMost(PATIENCE).until(this::holdsLease);
        workMayEnd.countDown();

        awaitEntry("saves");
    }

    @ParameterizedTest
    @ValueSource(strings = {"loss", "abandon", "abandon while it waits"})
    void withoutTheLeaseNoFurtherStepRuns(String event) throws Exception {
        beginItem(Waits.AFTER_STOPPING_STEPS, route -> route.process(journal.step("saves")));
        if (event.endsWith("waits")) {
            end("disable");
            awaitEntry("consumer stops");
        }

        if (event.equals("loss")) {
            nodes.get(0).flush();
        } else {
            new RedlockAdmin(a.context, null, "test").abandon("orders");
        }
        awaitEntry("consumer stops");
        await().during(Duration.ofSeconds(2)).atMost(PATIENCE).until(() -> !holdsLease());
        workMayEnd.countDown();

        awaitEntry("consumer has stopped");
        assertThat(journal.entries()).doesNotContain("saves");
    }

    /** Returns the steps of the route, when an item waits in the first of them. */
    private Processor beginItem(Waits waits, ThrowingConsumer<RouteDefinition, Exception> laterSteps) throws Exception {
        a.context.addEndpoint("feed://items", new ProcessorEndpoint("feed://items", a.context, unused -> {}) {
            @Override
            public Consumer createConsumer(Processor steps) {
                return new OneItem(this, steps, waits);
            }
        });
        start(r -> laterSteps.accept(
                r.from("master:orders:feed://items").routeId("work").process(journal.workUntil(workMayEnd, "item"))));
        awaitEntry("item begins");
        return a.context.getRoute("work").getProcessor();
    }

    private final class OneItem extends DefaultConsumer {
        private final Waits waits;
        private final Thread reader = new Thread(
                () -> getAsyncProcessor().processAsync(createExchange(true)).join());

        OneItem(ProcessorEndpoint endpoint, Processor steps, Waits waits) {
            super(endpoint, steps);
            this.waits = waits;
        }

        @Override
        protected void doStart() throws Exception {
            super.doStart();
            reader.start();
        }

        @Override
        protected void doStop() throws Exception {
            journal.write("consumer stops");
            if (waits == Waits.BEFORE_STOPPING_STEPS) {
                reader.join();
            }
            super.doStop();
            if (waits == Waits.AFTER_STOPPING_STEPS) {
                journal.write("consumer waits");
                reader.join();
            }
            journal.write("consumer has stopped");
        }
    }
}
