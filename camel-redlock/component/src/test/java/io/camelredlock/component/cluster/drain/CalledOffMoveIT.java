// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.FeedEndpoint;
import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Function;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.google.pubsub.PubSubLikeFeed;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An exchange outlasts a move for balance, and the member that was to take over leaves. The leader must receive again.
 */
@Tag("slow")
@Tag("lengthy")
@Tag("camel-contract")
final class CalledOffMoveIT extends LeavingLeader {

    private static final String SOURCE = "master:orders:feed://orders";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSubscriberOfPubSubRestartsAfterItsExchange(boolean isMaster) throws Exception {
        FeedEndpoint feed = new PubSubLikeFeed(a, "orders", journal).register().deferring(true);

        callMoveOff(feed, clusteredSource(isMaster));

        assertThat(journal.entries())
                .containsSubsequence("item ends", "disconnects")
                .containsOnlyOnce("disconnects");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestartThatFailsIsTriedAgain(boolean isMaster) throws Exception {
        FeedEndpoint feed = new PubSubLikeFeed(a, "orders", journal).register().deferring(true);
        feed.duringLogin(() -> {
            if (journal.count("logs in") == 2) {
                throw new IllegalStateException("the broker refuses the login");
            }
        });

        callMoveOff(feed, clusteredSource(isMaster));

        assertThat(journal.count("logs in")).isEqualTo(3);
    }

    @Test
    void anUnknownSubscriberRestartsWithTheOption() throws Exception {
        callMoveOff(feed().deferring(true), r -> r.from(SOURCE).routePolicy(TestRoutes.stopConsumerFirst()));

        assertThat(journal.entries())
                .containsSubsequence("item ends", "disconnects")
                .containsOnlyOnce("disconnects");
    }

    @Test
    void aConsumerThatWasStoppedFirstReturnsDuringItsExchange() throws Exception {
        callMoveOff(feed(), r -> r.from(SOURCE).routePolicy(TestRoutes.stopConsumerFirst()));

        assertThat(journal.entries()).containsSubsequence("disconnects", "connects", "item ends");
    }

    @Test
    void anyOtherConsumerThatDefersItsStopStaysConnected() throws Exception {
        callMoveOff(feed().deferring(false), r -> r.from(SOURCE));

        assertThat(journal.entries()).contains("defers").doesNotContain("disconnects");
    }

    private FeedEndpoint feed() {
        return FeedEndpoint.addTo(a, "orders", journal);
    }

    private static Function<RouteBuilder, RouteDefinition> clusteredSource(boolean isMaster) throws Exception {
        ClusteredRoutePolicy policy = ClusteredRoutePolicy.forNamespace("orders");
        return r -> isMaster ? r.from(SOURCE) : r.from("feed://orders").routePolicy(policy);
    }

    private void callMoveOff(FeedEndpoint feed, Function<RouteBuilder, RouteDefinition> from) throws Exception {
        a.withShortTtl().service.setBalance(true);
        a.service.setWeight(0);
        a.context.getShutdownStrategy().setTimeout(3);
        feed.publish("item");
        start(r -> from.apply(r).process(journal.workUntil(workMayEnd, "item")).log("saves"));
        awaitEntry("item begins");
        OptionalLong term = a.peek("orders").fencingToken();
        try (TestMember b = TestMember.of(nodes, "b").withShortTtl()) {
            b.service.setBalance(true);
            b.start().view("orders");
            await("the move").until(() -> journal.has("defers") || journal.has("disconnects"));
        }
        await("its end").until(() -> journal.has("is prepared") || journal.count("connects") > 1);
        leaveTimeForARestart();

        workMayEnd.countDown();
        feed.publish("next");

        assertThat(feed.outcomeOf("item")).isEqualTo("succeeds");
        assertThat(feed.outcomeOf("next")).isEqualTo("succeeds");
        leaveTimeForARestart();
        assertThat(a.peek("orders").fencingToken()).isEqualTo(term);
    }

    private void leaveTimeForARestart() {
        await().during(Duration.ofSeconds(2)).until(this::holdsLease);
    }
}
