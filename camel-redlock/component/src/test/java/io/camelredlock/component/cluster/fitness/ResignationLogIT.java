// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.fitness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.FeedEndpoint;
import io.camelredlock.component.fixture.FlakyDatabase;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.CapturedLog;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The log says why a leader that cannot work gives its namespace up, or keeps it. */
@Tag("slow")
@Tag("scenario")
@Isolated("reads the log")
final class ResignationLogIT extends WatchedMembers {

    @Test
    void warnsOnlyWhenAFailingRouteMoves() throws Exception {
        a.service.setResignWhenFailing(2_000);
        try (CapturedLog log = new CapturedLog()) {
            startPolling(a);
            awaitEntry("a");
            startPolling(b);
            assertKeepsLease(3);
            databaseOfA.refuse();

            awaitEntry("b");

            assertThat(log.lines())
                    .filteredOn(line -> line.matches(".*WARN.*(LeaderFitness|PrivateFields).*"))
                    .singleElement()
                    .asString()
                    .contains("leaves 'orders' to another member because route work has been failing")
                    .doesNotContain(FlakyDatabase.SECRET);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MASTER", "POLICY"})
    void keepsTheLeaseWhileARouteWithoutTheOptionWorks(Setup setup) throws Exception {
        use(setup);
        a.context.getShutdownStrategy().setTimeout(1);
        CompletableFuture<Boolean> reportIsDone = new CompletableFuture<>();
        a.route(TestRoutes.of(r -> from(r, "report", "timer:report" + ONCE).process(exchange -> reportIsDone.join())));
        try (CapturedLog log = new CapturedLog()) {
            startHanging(1_000);
            startPolling(b);

            await().until(() -> log.lines().stream()
                    .anyMatch(line -> line.matches(".*resignWhenStuck does not cover .* of route report.*")));
            assertKeepsLease(4);
        } finally {
            reportIsDone.complete(true);
        }

        awaitEntry("b");
    }

    @Test
    void namesTheListenerThatKeepsALoneLeadersLeaseUntilAnOperatorAbandonsIt(RedisNodes nodes) throws Exception {
        a.context.getShutdownStrategy().setTimeout(1);
        try (CapturedLog log = new CapturedLog()) {
            meetOtherMemberWithSlowListener(leadBesideHungStop(nodes));

            assertKeepsLease(4);

            await().untilAsserted(() -> assertThat(keptLeases(log))
                    .singleElement()
                    .asString()
                    .contains("a listener of the application (" + WatchedMembers.class.getName(), "abandon")
                    .doesNotContain("resignWhenStuck"));
        }

        admin.abandon("orders");

        awaitEntry("b");
    }

    @Test
    @Tag("lengthy")
    void doesNotWarnOfAListenerThatEndsWithinTheShutdownTimeout(RedisNodes nodes) throws Exception {
        try (CapturedLog log = new CapturedLog()) {
            meetOtherMemberWithSlowListener(leadBesideHungStop(nodes));
            assertKeepsLease(2);

            dutiesMayEnd.complete(true);

            awaitEntry("b");
            assertThat(keptLeases(log)).isEmpty();
        }
    }

    private AtomicBoolean leadBesideHungStop(RedisNodes nodes) throws Exception {
        String feed = FeedEndpoint.addTo(a, "orders", journal)
                .suspendable()
                .stopWaitsForExchange(true)
                .getEndpointUri();
        a.route(TestRoutes.of(r -> from(r, "work", feed).process(exchange -> hang("a"))))
                .start();
        a.context.createProducerTemplate().sendBody(feed, "7");
        awaitEntry("a hangs");
        return loseAndRegainLease(nodes);
    }

    private static List<String> keptLeases(CapturedLog log) {
        return log.lines().stream()
                .filter(line -> line.matches(".*WARN.*keeps the lease.*"))
                .toList();
    }
}
