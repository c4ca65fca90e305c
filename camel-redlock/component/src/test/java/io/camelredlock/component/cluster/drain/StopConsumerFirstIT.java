// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.FeedEndpoint;
import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.camel.Processor;
import org.apache.camel.ShutdownRoute;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.support.service.ServiceHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * With {@code stopConsumerFirst}, which most routes have by default, a consumer that Camel cannot suspend stops taking
 * items, and its running ones finish.
 */
final class StopConsumerFirstIT extends LeavingLeader {

    private static final String SOURCE = "master:orders:feed://orders";

    private final FeedEndpoint feed = FeedEndpoint.addTo(a, "orders", journal);

    @Test
    void theRunningItemIsSavedAndTheNextTermTakesTheNextOne() throws Exception {
        theRunningItemPassesQueueAndGroupBeforeTheRelease("disable", true);

        a.peek("orders").setDisabled(false);

        assertThat(feed.outcomeOf("next")).isEqualTo("succeeds");
    }

    @ParameterizedTest
    @CsvSource({"resign, true", "stop, true", "resign, false"})
    void withoutAnyOptionAnOrderlyChangeLosesNoItem(String how, boolean stopWaits) throws Exception {
        feed.stopWaitsForExchange(stopWaits);
        start(r -> r.from(SOURCE).process(journal.workUntil(workMayEnd, "item")).process(journal.step("saves")));
        feed.publish("item");
        awaitEntry("item begins");

        CompletableFuture<Void> end = beginToEnd(how);
        awaitEntry("unsubscribes");
        feed.publish("next");
        assertThatItKeepsTheLease();
        workMayEnd.countDown();

        assertThat(feed.outcomeOf("item")).isEqualTo("succeeds");
        awaitEndOfLease();
        assertThat(journal.entries()).containsOnlyOnce("item begins", "saves");
        assertThat(end).succeedsWithin(PATIENCE);
    }

    @Tag("camel-contract")
    @ParameterizedTest
    @CsvSource({"stop, true", "stop, false", "resign, false", "pause, true", "suspend, false"})
    void theRunningItemPassesQueueAndGroupBeforeTheRelease(String how, boolean stopWaits) throws Exception {
        a.service.setClusterActions(how.equals("pause"));
        beginItem(stopWaits);

        CompletableFuture<Void> end = beginToEnd(how);
        awaitEntry("unsubscribes");
        feed.publish("next");
        assertThatItKeepsTheLease();
        workMayEnd.countDown();

        awaitEndOfLease();
        assertThat(journal.entries()).contains("saves", "disconnects").containsOnlyOnce("item begins");
        assertThat(end).succeedsWithin(PATIENCE);
    }

    @Tag("camel-contract")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLeaseThatIsLostDuringTheDrainStopsTheSteps(boolean stopWaits) throws Exception {
        a.withShortTtl();
        beginItem(stopWaits);
        end("disable");
        awaitEntry("unsubscribes");

        assertThatALostLeaseCutsTheItem();
    }

    @Tag("slow")
    @Test
    void aLostLeaseWaitsForNothing() throws Exception {
        a.withShortTtl();
        beginItem(true);

        assertThatALostLeaseCutsTheItem();
    }

    private void assertThatALostLeaseCutsTheItem() {
        nodes.get(0).kill();
        await().until(() -> ServiceHelper.isStopped(a.context.getRoute("work").getProcessor()));
        workMayEnd.countDown();
        assertThat(feed.outcomeOf("item")).isEqualTo("fails");
    }

    @Tag("camel-contract")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theConsumerReturnsIfTheDrainIsCalledOff(boolean stopWaits) throws Exception {
        beginItem(stopWaits);
        end("disable");
        awaitEntry("unsubscribes");

        a.peek("orders").setDisabled(false);
        TestMember.awaitLeader(a.peek("orders"));
        assertThatItKeepsTheLease();
        workMayEnd.countDown();
        feed.publish("next");

        assertThat(feed.outcomeOf("item")).isEqualTo("succeeds");
        assertThat(feed.outcomeOf("next")).isEqualTo("succeeds");
    }

    @Tag("slow")
    @Test
    void theConsumerReturnsIfCamelAbortsTheStopOfItsRoute() throws Exception {
        beginItem(false);

        assertThat(a.context.getRouteController().stopRoute("work", 1, TimeUnit.SECONDS, true))
                .isFalse();
        workMayEnd.countDown();
        feed.publish("next");

        assertThat(feed.outcomeOf("item")).isEqualTo("succeeds");
        assertThat(feed.outcomeOf("next")).isEqualTo("succeeds");
    }

    @Tag("slow")
    @Test
    void aSecondDrainWaitsForTheItemOfAConsumerThatHasNotReturnedYet() throws Exception {
        beginItem(true);
        end("disable");
        awaitEntry("unsubscribes");
        a.peek("orders").setDisabled(false);
        assertThatItKeepsTheLease();

        end("disable");
        await().during(Duration.ofSeconds(3)).until(this::holdsLease);
        workMayEnd.countDown();

        awaitEndOfLease();
        assertThat(journal.entries()).contains("item succeeds", "saves");
    }

    /** paho: works off its backlog within its start, and acknowledges each message that stopped steps reject. */
    @Tag("slow")
    @Test
    void aConsumerWhoseStartOutlastsTheDrainKeepsItsSteps() throws Exception {
        a.context.getShutdownStrategy().setTimeout(1);
        feed.afterLogin(this::hang);
        start(r -> r.from(SOURCE).routePolicy(TestRoutes.stopConsumerFirst()).process(journal.step("saves")));
        awaitEntry("connects");
        Processor steps = a.context.getRoutes().get(0).getProcessor();

        end("disable");

        await().during(Duration.ofSeconds(3))
                .failFast(() -> ServiceHelper.isStopped(steps))
                .until(() -> true);
        workMayEnd.countDown();
        awaitEntry("disconnects");
        awaitEndOfLease();
    }

    @Test
    void isRefusedWithoutMaster() {
        assertThatThrownBy(() -> start(r -> r.from("feed://orders")
                        .routeId("work")
                        .routePolicy(TestRoutes.stopConsumerFirst())
                        .log("works")))
                .rootCause()
                .hasMessageContainingAll("'work'", "stopConsumerFirst", "master:");
    }

    @Test
    void isRefusedBesideADeferredStop() {
        assertThatThrownBy(() -> start(r -> r.from(SOURCE)
                        .routePolicy(TestRoutes.stopConsumerFirst())
                        .shutdownRoute(ShutdownRoute.Defer)
                        .log("works")))
                .rootCause()
                .hasMessageContainingAll("stopConsumerFirst", "shutdownRoute(Defer)");
    }

    private void beginItem(boolean stopWaits) throws Exception {
        feed.stopWaitsForExchange(stopWaits);
        start(r -> {
            r.from(SOURCE)
                    .routeId("work")
                    .routePolicy(TestRoutes.stopConsumerFirst())
                    .process(journal.workUntil(workMayEnd, "item"))
                    .to("seda:batch?waitForTaskToComplete=Always");
            r.from("master:orders:seda:batch")
                    .routeId("batch")
                    .aggregate(r.constant("all"), AggregationStrategies.groupedBody())
                    .completionSize(9)
                    .forceCompletionOnStop()
                    .process(journal.step("saves"));
        });
        await().until(() -> a.consumes("work") && a.consumes("batch"));
        feed.publish("item");
        awaitEntry("item begins");
    }
}
