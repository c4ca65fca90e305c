// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.FeedEndpoint;
import io.camelredlock.component.fixture.LeavingLeader;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A login that ends too late leaves the endpoint and the steps alone, which a restarted route still needs. */
@Tag("slow")
@Tag("lengthy")
final class RestartDuringLoginIT extends LeavingLeader {

    private final CompletableFuture<Thread> earlier = new CompletableFuture<>();
    private final FeedEndpoint feed = FeedEndpoint.addTo(a, "orders", journal);

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aRestartedRouteOutlivesTheEarlierLogin(boolean earlierSucceeds, boolean earlierEndsLast) throws Exception {
        restartDuringLogin(earlierSucceeds, earlierEndsLast);

        endEarlierLogin();
        feed.publish("item");

        assertThat(feed.outcomeOf("item")).isEqualTo("succeeds");
        assertThat(feed.isStarted()).as("the endpoint runs").isTrue();
    }

    private void restartDuringLogin(boolean earlierSucceeds, boolean earlierEndsLast) throws Exception {
        a.context.getShutdownStrategy().setTimeout(2);
        feed.suspendable().duringLogin(() -> {
            if (earlier.complete(Thread.currentThread())) {
                hang();
                if (!earlierSucceeds) {
                    throw new IllegalStateException("The login timed out");
                }
            } else if (!earlierEndsLast) {
                endEarlierLogin();
            }
        });
        start(r -> r.from("master:orders:feed://orders")
                .routeId("work")
                .process(journal.step("item begins"))
                .delay(500)
                .syncDelayed()
                .process(journal.step("saves item")));
        awaitEntry("logs in");
        restartRoute();
    }

    private void restartRoute() throws Exception {
        end("stopRoute");
        a.context.getRouteController().startRoute("work");
        await().until(() -> a.consumes("work"));
    }

    private void endEarlierLogin() {
        workMayEnd.countDown();
        await().until(() -> !earlier.join().isAlive());
    }
}
