// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.LeavingLeader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.camel.Consumer;
import org.apache.camel.Endpoint;
import org.apache.camel.processor.aggregate.GroupedBodyAggregationStrategy;
import org.apache.camel.support.DefaultPollingConsumerPollStrategy;
import org.apache.camel.support.processor.idempotent.MemoryIdempotentRepository;
import org.apache.camel.support.service.ServiceHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The consumer behind {@code master:} stops with its route, and before the lease is released. */
@Tag("slow")
@Tag("camel-contract")
final class StopOfDelegateIT extends LeavingLeader {

    private static final String SOURCE = "master:orders:" + ConnectingEndpoint.URI;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQuietNamespaceDisconnectsAndLeavesWhatABusyOneShares(boolean isAlreadyDraining) throws Exception {
        CountDownLatch orderMayEnd = new CountDownLatch(1);
        MemoryIdempotentRepository shared = new MemoryIdempotentRepository();
        ConnectingEndpoint.addTo(a, stage -> {
            if (stage.equals("disconnects")) {
                assertThatItKeepsTheLease();
                journal.write("has disconnected");
            }
        });
        start(r -> {
            r.from(SOURCE)
                    .process(journal.workUntil(orderMayEnd, "order"))
                    .idempotentConsumer(r.constant("order"), shared)
                    .setBody(r.constant("order"))
                    .aggregate(r.constant(1), new GroupedBodyAggregationStrategy())
                    .completionSize(9)
                    .forceCompletionOnStop()
                    .process(journal.step("delivers"));
            r.from("master:reports:timer:report?delay=0&repeatCount=1")
                    .idempotentConsumer(r.constant("report"), shared)
                    .process(journal.workUntil(workMayEnd, "report"));
        });
        awaitEntry("order begins");
        awaitEntry("report begins");
        if (isAlreadyDraining) {
            end("disable");
        }

        CompletableFuture<Void> stop = beginToEnd("stop");
        await().until(a.context::isStopping);
        orderMayEnd.countDown();
        awaitEndOfLease();

        assertThat(journal.entries()).endsWith("order ends", "delivers", "has disconnected");
        assertThat(shared.isStarted()).as("the shared repository runs").isTrue();
        workMayEnd.countDown();
        assertThat(stop).succeedsWithin(PATIENCE);
        assertThat(shared.isStopped()).isTrue();
    }

    @Test
    void aConsumerThatDoesNotPollLeavesBesideABusyNamespaceAlthoughItSendsToAQueue() throws Exception {
        ConnectingEndpoint.addTo(a, journal::write);

        assertThat(entriesAtReleaseBesideReport(SOURCE))
                .contains("disconnects")
                .doesNotContain("report waited in vain");
    }

    /** The poller cannot tell the report from its own completion behind the queue, so it waits only a short time. */
    @Test
    void aPollerLeavesBesideABusyNamespaceAlthoughItSendsToAQueue(@TempDir Path inbox) throws Exception {
        String poller = "master:orders:file:" + inbox + "?sendEmptyMessageWhenIdle=true&delay=60000";

        assertThat(entriesAtReleaseBesideReport(poller)).doesNotContain("report waited in vain");
    }

    /** An idle source may keep a poll open for long, as Telegram does for 30 s. */
    @Test
    void aPollerLeavesBesideABusyNamespaceAlthoughItsPollGoesOn() throws Exception {
        a.context.getRegistry().bind("longPoll", new DefaultPollingConsumerPollStrategy() {
            @Override
            public void commit(Consumer consumer, Endpoint endpoint, int polledMessages) {
                try {
                    workMayEnd.await();
                } catch (InterruptedException stopped) {
                    Thread.currentThread().interrupt();
                }
            }
        });

        assertThat(entriesAtReleaseBesideReport("master:orders:scheduler:inbox?pollStrategy=#longPoll"))
                .doesNotContain("report waited in vain");
    }

    /**
     * Stops the context during a report of another namespace, which may be waiting for a reply from the next leader of
     * this one.
     */
    private List<String> entriesAtReleaseBesideReport(String source) throws Exception {
        start(r -> {
            r.from(source).to("seda:audit");
            r.from("seda:audit").process(journal.step("audits"));
            r.from("master:reports:timer:report?delay=0&repeatCount=1")
                    .process(journal.workUntil(workMayEnd, "report"));
        });
        awaitEntry("audits");
        awaitEntry("report begins");

        CompletableFuture<Void> stop = beginToEnd("stop");
        awaitEndOfLease();

        List<String> entries = List.copyOf(journal.entries());
        workMayEnd.countDown();
        assertThat(stop).succeedsWithin(PATIENCE);
        return entries;
    }

    @ParameterizedTest
    @ValueSource(strings = {"stopRoute", "suspendRoute", "suspend", "stop"})
    void aStopWaitsForAConsumerThatIsBeingCreated(String how) throws Exception {
        holdAt("creates");

        CompletableFuture<Void> end = beginToEnd(how);
        assertThatItKeepsTheLease();
        workMayEnd.countDown();

        assertThat(end).succeedsWithin(PATIENCE);
        assertThat(journal.entries()).endsWith("connects", "disconnects");
    }

    @ParameterizedTest
    @ValueSource(strings = {"creates", "prepares"})
    void aConsumerThatStartsAfterTheStopOfItsRouteStopsBeforeTheRelease(String stage) throws Exception {
        holdAt(stage);

        end("stopRoute");
        assertThatItKeepsTheLease();
        workMayEnd.countDown();

        awaitEndOfLease();
        assertThat(journal.count("disconnects")).isEqualTo(journal.count("connects"));
    }

    @Test
    void suchAConsumerLeavesTheStepsOfARestartedRouteRunning() throws Exception {
        a.context.getShutdownStrategy().setTimeout(2);
        holdAt("connects");
        end("stopRoute");
        a.context.getRouteController().startRoute("work");
        await().until(() -> journal.count("connects") == 2);

        workMayEnd.countDown();

        awaitEntry("disconnects");
        assertThat(a.consumes("work")).isTrue();
        assertThat(a.context.getRoute("work").getProcessor()).matches(ServiceHelper::isStarted);
    }

    @Test
    void aCreationThatHangsKeepsTheLeaseOnlyUntilTheTimeout() throws Exception {
        a.context.getShutdownStrategy().setTimeout(1);
        holdAt("creates");

        end("disable");
        awaitEndOfLease();
        workMayEnd.countDown();

        await().during(Duration.ofSeconds(1)).until(() -> !journal.has("connects"));
    }

    /** Returns when the first consumer has come to this stage, where it waits. */
    private void holdAt(String held) throws Exception {
        ConnectingEndpoint.addTo(a, stage -> {
            journal.write(stage);
            if (stage.equals(held) && journal.count(held) == 1) {
                hang();
            }
        });
        start(r -> r.from(SOURCE).routeId("work").log("works"));
        awaitEntry(held);
    }
}
