// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.FeedEndpoint;
import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.support.options.CapturedLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.Isolated;

/** The log says when an orderly change of leader may have cost the work of a subscriber, and only then. */
@Tag("slow")
@Tag("lengthy")
@Tag("camel-contract")
@Isolated
@Execution(ExecutionMode.SAME_THREAD)
final class CutExchangeWarningIT extends LeavingLeader {

    private static final String SOURCE = "master:orders:feed://orders";
    private static final String WARNING = "Route 'work' stopped amid exchange";

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    private final FeedEndpoint feed = FeedEndpoint.addTo(a, "orders", journal);
    private final Semaphore itemsMayEnd = new Semaphore(0);

    @Test
    void comesOnceInEachTerm() throws Exception {
        feed.asServer();
        start(r -> addWork(r.from(SOURCE)));

        cutTwoItems(() -> beginToEnd("disable"));
        assertThat(log.text()).containsOnlyOnce(WARNING).contains("may be lost", "stopConsumerFirst=true");
        a.peek("orders").setDisabled(false);
        cutTwoItems(() -> beginToEnd("stop"));

        assertThat(log.text().lines())
                .filteredOn(line -> line.contains(WARNING))
                .hasSize(2);
    }

    @Test
    void comesIfTheEarlyStopOfTheConsumerInterruptsTheStep() throws Exception {
        feed.stopInterrupts();
        start(r -> addWork(r.from(SOURCE)));

        cutTwoItems(() -> beginToEnd("disable"));

        assertThat(log.text()).containsOnlyOnce(WARNING).contains("interrupts", "another thread");
    }

    @Test
    void underThePolicyItAdvisesMaster() throws Exception {
        start(r -> addWork(r.from("feed://orders").routePolicy(ClusteredRoutePolicy.forNamespace("orders"))));

        cutTwoItems(() -> beginToEnd("resign"));

        assertThat(log.text()).containsOnlyOnce(WARNING).contains("Replace its ClusteredRoutePolicy by master:");
    }

    @Test
    void aLostLeaseGetsNone() throws Exception {
        a.withShortTtl();
        start(r -> addWork(r.from(SOURCE)));

        cutTwoItems(() -> CompletableFuture.runAsync(nodes.get(0)::kill));

        assertThat(log.text()).doesNotContain(WARNING);
    }

    @Test
    void aSuspendedConsumerThatOutlastsTheTimeoutGetsNone() throws Exception {
        a.context.getShutdownStrategy().setTimeout(1);
        feed.suspendable();
        start(r -> addWork(r.from(SOURCE)));

        cutTwoItems(() -> beginToEnd("disable"));

        assertThat(log.text()).doesNotContain(WARNING);
    }

    @Test
    void theOptionLeavesTheLogSilent() throws Exception {
        feed.asServer();
        start(r -> addWork(r.from(SOURCE).routePolicy(TestRoutes.stopConsumerFirst())));

        assertThat(outcomesOfTwoItems(() -> beginToEnd("disable"))).containsOnly("succeeds");
        assertThat(log.text()).doesNotContain("'work'");
    }

    @Test
    void theOptionWarnsOfAFailedStopAndStillFinishesTheWork() throws Exception {
        feed.afterLogout(() -> {
            throw new IllegalStateException("the broker is gone");
        });
        start(r -> addWork(r.from(SOURCE).routePolicy(TestRoutes.stopConsumerFirst())));

        assertThat(outcomesOfTwoItems(() -> beginToEnd("disable"))).containsOnly("succeeds");
        assertThat(log.text()).containsOnlyOnce("Cannot stop the consumer of route 'work'");
    }

    private void addWork(RouteDefinition route) {
        route.routeId("work")
                .process(exchange -> {
                    journal.write("begins");
                    assertThat(itemsMayEnd.tryAcquire(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                            .isTrue();
                })
                .log("saves");
    }

    private void cutTwoItems(Supplier<CompletableFuture<Void>> change) {
        assertThat(outcomesOfTwoItems(change)).containsOnly("fails");
    }

    private List<String> outcomesOfTwoItems(Supplier<CompletableFuture<Void>> change) {
        List<String> items = List.of("one", "two");
        journal.clear();
        items.forEach(feed::publish);
        await().until(() -> journal.count("begins") == items.size());
        CompletableFuture<Void> changed = change.get();
        awaitEntry("unsubscribes");
        itemsMayEnd.release(items.size());
        assertThat(changed).succeedsWithin(PATIENCE);
        awaitEndOfLease();
        return items.stream().map(feed::outcomeOf).toList();
    }
}
