// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.fitness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.FeedEndpoint;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.support.camel.CamelVersionCheck;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A JMS consumer does not stop while its exchange hangs, so its member cannot start that route in a later term. */
@Tag("slow")
@Tag("scenario")
final class HungStopIT extends WatchedMembers {
    /** Longer than the ttl and the vacancy after which a last resort steps in. */
    private static final Duration RESTART_OF_OTHER = Duration.ofSeconds(10);

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private String queue = "jms:" + UUID.randomUUID();

    @ParameterizedTest
    @CsvSource({"MASTER, stuck", "POLICY, abandon", "BALANCED, abandon and enable"})
    void theMemberCompetesOnlyWhenItsConsumerHasStopped(Setup setup, String how) throws Exception {
        use(setup);
        if (how.equals("stuck")) {
            a.context.getShutdownStrategy().setTimeout(1);
            hangInConsumer(1_000);
        } else {
            hangInConsumer(0);
            admin.abandon("orders");
        }
        await().until(this::hasNoLease);

        await().during(RESTART_OF_OTHER).failFast(() -> !hasNoLease()).until(() -> true);
        if (how.endsWith("enable")) {
            admin.enable("orders");
        }
        startPolling(b);
        awaitEntry("b");

        workMayEnd.countDown();
        b.close();
        a.context.createProducerTemplate().sendBody(queue, "8");
        await().until(() -> journal.count("a hangs") > 1);
    }

    @Test
    void aMemberWithAHungConsumerCompetesForTheSakeOfAnotherRoute() throws Exception {
        a.route(TestRoutes.of(r -> from(r, "other", "timer:other" + ONCE).process(journal.step("other"))));
        hangInConsumer(0);
        awaitEntry("other");

        admin.abandon("orders");

        await().until(() -> journal.count("other") == 2);
    }

    @ParameterizedTest
    @EnumSource
    void aLoneMemberLeadsAgainAfterALostLeaseWheneverNoOtherIsListed(Setup setup, RedisNodes nodes) throws Exception {
        use(setup);
        AtomicBoolean onDuty = leadAgainAfterOutage(nodes);

        startPolling(b);

        awaitEntry("b");
        assertThat(onDuty).isFalse();
        assertThat(losses).last().asString().contains("has not stopped since an earlier term");
        b.close();
        await().untilTrue(onDuty);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("lengthy")
    void aLoneLeaderKeepsItsLeaseUntilItsListenersHaveEnded(Setup setup, RedisNodes nodes) throws Exception {
        use(setup);
        meetOtherMemberWithSlowListener(leadAgainAfterOutage(nodes));

        assertKeepsLease(4);
        assertThat(journal.has("b")).isFalse();
        dutiesMayEnd.complete(true);

        awaitEntry("b");
    }

    @Test
    @Tag("lengthy")
    void aLeaderLeadsAgainIfTheOtherMemberHasLeftMeanwhile(RedisNodes nodes) throws Exception {
        AtomicBoolean onDuty = leadAgainAfterOutage(nodes);
        meetOtherMemberWithSlowListener(onDuty);
        b.close();
        await().until(() -> a.peek("orders").getMembers().size() == 1);
        assertKeepsLease(1);

        dutiesMayEnd.complete(true);

        await().untilTrue(onDuty);
    }

    @Test
    void aLoneMemberWhoseStopHasEndedConsumesAndKeepsItsTerm(RedisNodes nodes) throws Exception {
        leadAgainAfterOutage(nodes);
        workMayEnd.countDown();
        a.context.createProducerTemplate().sendBody(queue, "8");
        await().until(() -> journal.count("a hangs") > 1);

        startPolling(b);

        await().until(() -> a.peek("orders").getMembers().size() == 2);
        assertKeepsLease(3);
    }

    /** A policy with a thread of its own is busy without a pause, from the old stop to the end of the new start. */
    @Test
    void aSlowStartAfterAHungStopKeepsTheTerm(RedisNodes nodes) throws Exception {
        use(Setup.POLICY);
        FeedEndpoint feed = feedWhoseStopWaits();
        hangOn(feed.getEndpointUri(), 0);
        loseAndRegainLease(nodes);
        feed.duringLogin(dutiesMayEnd::join);
        workMayEnd.countDown();
        await().until(() -> journal.count("logs in") == 2);

        assertKeepsTermBesideOtherMember();
    }

    @Test
    void aSlowStartThatOutlastsALeaseKeepsTheNextTerm(RedisNodes nodes) throws Exception {
        use(Setup.POLICY);
        a.context.getShutdownStrategy().setTimeout(1); // the claim of the old term lasts that long
        FeedEndpoint feed = feedWhoseStopWaits();
        a.route(TestRoutes.of(r -> from(r, "work", feed.getEndpointUri()).process(journal.step("a"))))
                .start();
        awaitEntry("connects");
        admin.disable("orders");
        await().until(this::hasNoLease);
        feed.duringLogin(dutiesMayEnd::join);
        admin.enable("orders");
        await().until(() -> journal.count("logs in") == 2);

        nodes.forEach(RedisNode::freeze);
        await().during(TestMember.TTL).until(this::hasNoLease);
        nodes.forEach(RedisNode::thaw);
        await().until(() -> !hasNoLease());

        assertKeepsTermBesideOtherMember();
    }

    @Test
    void aStopThatHangsUnderItsOwnLeaseKeepsThatLease() throws Exception {
        use(Setup.POLICY);
        hangInConsumer(0);
        startPolling(b);

        admin.disable("orders");
        assertKeepsLease(3);
        admin.enable("orders");
        assertKeepsLease(3);
    }

    /** Returns what a listener of the application has last heard. */
    private AtomicBoolean leadAgainAfterOutage(RedisNodes nodes) throws Exception {
        hangInConsumer(0);
        return loseAndRegainLease(nodes);
    }

    private void assertKeepsTermBesideOtherMember() throws Exception {
        long term = a.peek("orders").fencingToken().orElseThrow();
        startPolling(b);
        await().until(() -> a.peek("orders").getMembers().size() == 2);
        assertKeepsLease(3);
        assertThat(a.peek("orders").fencingToken()).hasValue(term);
    }

    private boolean hasNoLease() {
        return a.peek("orders").fencingToken().isEmpty();
    }

    private void hangInConsumer(long resignWhenStuck) throws Exception {
        if (CamelVersionCheck.isBefore(a.context.getVersion(), "4.22")) {
            a.context.addComponent("jms", BROKER.component());
        } else { // there the stop of a JMS consumer does not wait for its exchange
            queue = feedWhoseStopWaits().getEndpointUri();
        }
        hangOn(queue, resignWhenStuck);
    }

    private FeedEndpoint feedWhoseStopWaits() {
        return FeedEndpoint.addTo(a, "orders", journal).suspendable().stopWaitsForExchange(true);
    }

    private void hangOn(String source, long resignWhenStuck) throws Exception {
        a.route(TestRoutes.of(r ->
                        from(r, "work", source, stuckAfter(resignWhenStuck)).process(exchange -> hang("a"))))
                .start();
        a.context.createProducerTemplate().sendBody(source, "7");
        awaitEntry("a hangs");
    }
}
