// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.Internals;
import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.fixture.FeedEndpoint;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.camel.processor.aggregate.GroupedBodyAggregationStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that gives up one namespace drains its {@code master:} routes, but never beyond its lease. */
@Tag("camel-contract")
@Tag("slow")
final class GivingUpIT extends TwoMembers {

    @Test
    void resignFinishesTheExchangeAndItsQueue() throws Exception {
        a.route(TestRoutes.of(r -> {
                    r.from("master:orders:seda:next?pollTimeout=50")
                            .routeId("next")
                            .delay(50)
                            .syncDelayed()
                            .end()
                            .process(journal.step("a dequeues"));
                    r.from("master:orders:timer:work?delay=0&period=20")
                            .routeId("work")
                            .process(journal.workUntil(workMayEnd, "a"))
                            .to("seda:next", "seda:next");
                }))
                .start();
        await().until(() -> journal.has("a begins") && a.consumes("next"));
        b.route(ticking("b")).start();

        Internals.mbeanOf(a.peek("orders")).resign();
        await().until(() -> !a.consumes("work"));
        workMayEnd.countDown();

        await().until(() -> journal.has("b"));
        assertThat(journal.entries()).startsWith("a begins", "a ends", "a dequeues", "a dequeues", "b");
    }

    @Test
    void enablingDuringTheDrainResumesTheConsumer(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("1"), "1");
        Files.writeString(folder.resolve("2"), "2");
        startBlocked("file:" + folder + "?initialDelay=0&delay=50&delete=true");
        long term = a.peek("orders").fencingToken().orElseThrow();

        a.peek("orders").setDisabled(true);
        await().until(() -> !a.consumes("work"));
        a.peek("orders").setDisabled(false);
        await().until(() -> a.consumes("work"));
        workMayEnd.countDown();

        await().until(() -> journal.count("next step") == 2);
        assertThat(a.peek("orders").fencingToken()).hasValue(term);
    }

    @Test
    void anAbortedRouteStopResumesTheConsumer() throws Exception {
        startBlocked("timer:work?delay=0&period=20");

        assertThat(a.context.getRouteController().stopRoute("work", 200, TimeUnit.MILLISECONDS, true))
                .isFalse();
        workMayEnd.countDown();

        await().until(() -> journal.count("next step") > 1);
        assertThat(journal.entries()).startsWith("a begins", "a ends", "next step");
    }

    @Test
    void losingTheLeaseEndsTheDrain(RedisNodes nodes) throws Exception {
        a.withShortTtl();
        a.context.getShutdownStrategy().setTimeout(2 * PATIENCE.toSeconds());
        startBlocked("timer:work?delay=0&period=20");
        disableAndListen();

        nodes.forEach(RedisNode::kill);

        await().until(() -> journal.has("follows"));
        assertThat(journal.has("a ends")).isFalse();
    }

    @Test
    void theShutdownTimeoutEndsTheDrain() throws Exception {
        a.context.getShutdownStrategy().setTimeout(1);
        startBlocked("timer:work?delay=0&period=20");
        disableAndListen();

        await().until(() -> journal.has("follows"));
        assertThat(journal.has("a ends")).isFalse();
        assertThat(a.peek("orders").fencingToken())
                .as("kept while the step runs")
                .isPresent();
    }

    @Test
    void aConsumerThatIsAboutToStartNeverWorksWithoutTheLease() throws Exception {
        a.route(TestRoutes.master(
                        "orders",
                        "work",
                        exchange -> journal.write(
                                "holds: " + a.peek("orders").fencingToken().isPresent())))
                .start();
        RedlockClusterView view = a.leading("orders");
        await().pollDelay(Duration.ofMillis(200)).until(() -> true); // within the second that a new leader waits

        view.setDisabled(true);

        await().until(() -> view.fencingToken().isEmpty());
        await().during(Duration.ofMillis(1_500)).until(() -> !journal.has("holds: false"));
    }

    @Test
    void doesNotWaitForAServerThatCannotBeSuspended() throws Exception {
        FeedEndpoint.addTo(a, "requests", journal).asServer().publish("request");
        startBlocked("feed://requests");

        disableAndListen();

        await().until(() -> journal.has("follows"));
        assertThat(journal.has("a ends")).isFalse();
    }

    @Test
    void drainsAgainInTheNextTerm() throws Exception {
        a.route(TestRoutes.of(r -> r.from("master:orders:timer:work?delay=0&repeatCount=1")
                        .process(journal.step("collects"))
                        .aggregate(r.constant(1), new GroupedBodyAggregationStrategy())
                        .completionSize(100)
                        .forceCompletionOnStop()
                        .process(journal.step("delivers"))))
                .start();

        for (long term = 1; term <= 2; term++) {
            await().until(() -> journal.count("collects"), Long.valueOf(term)::equals);
            a.peek("orders").setDisabled(true);
            await().until(() -> a.peek("orders").fencingToken().isEmpty());
            assertThat(journal.count("delivers")).isEqualTo(term);
            a.peek("orders").setDisabled(false);
        }
    }

    private void disableAndListen() {
        a.peek("orders").addEventListener(journal.leadership());
        a.peek("orders").setDisabled(true);
        await().until(() -> !a.consumes("work"));
    }

    private void startBlocked(String uri) throws Exception {
        a.route(TestRoutes.of(r -> r.from("master:orders:" + uri)
                        .routeId("work")
                        .process(journal.workUntil(workMayEnd, "a"))
                        .process(journal.step("next step"))))
                .start();
        await().until(() -> journal.has("a begins"));
    }
}
