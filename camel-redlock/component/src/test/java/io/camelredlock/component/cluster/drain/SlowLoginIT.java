// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.FeedEndpoint;
import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Resource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.spi.ShutdownStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stop, a drain and a pause wait for a consumer that is logging in. */
@Tag("slow")
@Tag("lengthy")
final class SlowLoginIT extends LeavingLeader {

    /** Longer than a stop or a drain waits for a consumer that it cannot see on earlier releases. */
    private static final Duration SLOW = Duration.ofSeconds(4);

    private final FeedEndpoint feed = FeedEndpoint.addTo(a, "orders", journal).suspendable();

    @ParameterizedTest
    @ValueSource(strings = {"stop", "stopRoute", "suspend", "resign", "disable", "pause"})
    void theFirstItemAndTheLogoutComeBeforeTheRelease(String how) throws Exception {
        a.service.setClusterActions(true);
        feed.afterLogin(() -> awaitEntry("item begins")).publish("item");
        beginLogin();

        CompletableFuture<Void> end = beginToEnd(how);
        await().during(SLOW).failFast(() -> !holdsLease()).until(() -> true);
        workMayEnd.countDown();

        awaitEndOfLease();
        assertThat(journal.entries()).containsSubsequence("connects", "saves item", "disconnects");
        assertThat(end).succeedsWithin(PATIENCE);
    }

    @Test
    void aPauseWaitsForALoginThatOutlastsTheLease() throws Exception {
        a.withShortTtl().service.setClusterActions(true);
        a.context.getShutdownStrategy().setTimeout(1);
        beginLogin();
        RedlockAdmin admin = new RedlockAdmin(a.context, null, "test");
        Callable<Boolean> isPaused =
                () -> "paused".equals(admin.pauseStatus("orders").get("state"));

        end("pause");
        awaitEndOfLease();
        await().during(TestMember.TTL.multipliedBy(5)).failFast(isPaused).until(() -> true);
        workMayEnd.countDown();

        await().until(isPaused);
        assertThat(journal.entries()).endsWith("disconnects");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop", "suspend"})
    void allRoutesShareOneDeadline(String how) throws Exception {
        a.context.getShutdownStrategy().setTimeout(10);
        for (String name : List.of("prices", "rates")) {
            FeedEndpoint.addTo(a, name, journal).duringLogin(this::hang);
            a.route(TestRoutes.of(
                    r -> r.from("master:" + name + ":feed://" + name).log("works")));
        }
        feed.duringLogin(this::hang);
        startRoute();
        await().until(() -> journal.count("logs in") == 3);
        ShutdownStrategy stop = a.context.getShutdownStrategy();

        end(how);

        assertThat(stop.isTimeoutOccurred()).isFalse();
    }

    @Test
    void aLoginThatOutlastsTheStopLeavesTheLeaseToExpire() throws Exception {
        a.context.getShutdownStrategy().setTimeout(4);
        beginLogin();
        String leader = a.id();

        try (TestMember b = TestMember.started(nodes, "b")) {
            end("stop");

            assertThat(b.service.redlock().admin().holder(Resource.leadership("orders")))
                    .hasValueSatisfying(holder -> assertThat(holder.memberId()).isEqualTo(leader));
        }
    }

    private void beginLogin() throws Exception {
        feed.duringLogin(this::hang);
        startRoute();
    }

    private void startRoute() throws Exception {
        start(r -> r.from("master:orders:feed://orders")
                .routeId("work")
                .process(journal.step("item begins"))
                .delay(500)
                .syncDelayed()
                .process(journal.step("saves item")));
        awaitEntry("logs in");
    }
}
