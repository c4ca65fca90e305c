// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.component.fixture.TestRoutes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.support.SynchronizationAdapter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader keeps its lease and its connection until the completions of its exchanges have run. */
@Tag("slow")
@Tag("camel-contract")
final class CompletionsIT extends LeavingLeader {

    @ParameterizedTest
    @CsvSource({"master,stop", "master,stopRoute", "master,disable", "policy,stop", "policy,suspend", "policy,disable"})
    void aCompletionEndsBeforeTheConsumerStops(String kind, String how) throws Exception {
        completeWith(kind, journal.workUntil(workMayEnd, "completion"));
        awaitEntry("completion begins");

        CompletableFuture<Void> end = beginToEnd(how);
        assertThatItKeepsTheLease();
        workMayEnd.countDown();

        assertThat(end).succeedsWithin(PATIENCE);
        awaitEndOfLease();
        assertThat(journal.entries()).containsSubsequence("completion ends", "disconnects");
    }

    @ParameterizedTest
    @ValueSource(strings = {"seda:guarded", "direct:guarded"})
    void aCompletionCountsInARouteThatHasOnlyOurPolicy(String guarded) throws Exception {
        callGuardedRoute(guarded, journal.workUntil(workMayEnd, "completion"), exchange -> {});
        awaitEntry("completion begins");

        end("disable");
        assertThatItKeepsTheLease();
        assertThat(new RedlockAdmin(a.context, null, "test").resign("orders")).contains("already draining");
        workMayEnd.countDown();

        awaitEndOfLease();
    }

    @Test
    void theLaterStepsOfACallerDoNotCount() throws Exception {
        callGuardedRoute("direct:guarded", exchange -> {}, journal.workUntil(workMayEnd, "caller"));
        awaitEntry("caller begins");

        end("disable");

        awaitEndOfLease();
        assertThat(journal.entries()).containsExactly("caller begins");
    }

    @Test
    void aCopyThatIsSentAfterTheEndOfItsOriginalDoesNotCount() throws Exception {
        CompletableFuture<Exchange> copy = new CompletableFuture<>();
        a.context.getShutdownStrategy().setTimeout(PATIENCE.multipliedBy(2).toSeconds());
        start(r -> {
            r.from("direct:original").process(exchange -> copy.complete(exchange.copy()));
            r.from("direct:audit")
                    .routeId("work")
                    .routePolicy(ClusteredRoutePolicy.forNamespace("orders"))
                    .process(journal.step("audited"));
        });
        await().until(() ->
                a.context.getRouteController().getRouteStatus("work").isStarted());
        try (ProducerTemplate sender = a.context.createProducerTemplate()) {
            sender.sendBody("direct:original", "order");
            sender.send("direct:audit", copy.join());
        }
        assertThat(journal.entries()).containsExactly("audited");

        end("disable");

        awaitEndOfLease();
    }

    @ParameterizedTest
    @CsvSource({"master,stop", "master,stopRoute", "master,resign", "policy,stop", "policy,disable stopRoute"})
    void aCompletionMayEndTheTermItself(String kind, String calls) throws Exception {
        completeWith(kind, exchange -> {
            for (String how : calls.split(" ", -1)) {
                end(how);
            }
            journal.write("returns");
        });

        awaitEntry("returns");
        awaitEndOfLease();
    }

    /** Camel would abort this stop if it waited 3 s, as it does for other completions. */
    @Test
    void theStopOfARouteDoesNotWaitForTheCompletionThatAskedForIt() throws Exception {
        CompletableFuture<Boolean> hasStopped = new CompletableFuture<>();
        completeWith(
                "master",
                exchange -> hasStopped.complete(
                        a.context.getRouteController().stopRoute("work", 2_900, TimeUnit.MILLISECONDS, true)));

        assertThat(hasStopped).succeedsWithin(PATIENCE).isEqualTo(true);
        awaitEndOfLease();
    }

    @Test
    void aCompletionThatHangsCountsUntilTheTimeout() throws Exception {
        a.context.getShutdownStrategy().setTimeout(2);
        completeWith("master", this::hangOnce);
        awaitEntry("hangs");

        end("disable");

        awaitEndOfLease();
    }

    @Test
    void aHungCompletionDoesNotCountInALaterTerm() throws Exception {
        a.withShortTtl();
        completeWith("master", this::hangOnce);
        awaitEntry("hangs");
        nodes.get(0).command("DEL", "redlock-leader:orders");
        RedlockAdmin admin = new RedlockAdmin(a.context, null, "test");
        await().until(() -> admin.overview().toString().contains("role=claiming"));
        admin.abandon("orders"); // The claim for that completion would last until the shutdown time-out.
        await().until(() -> journal.count("connects") == 2);

        end("disable");

        awaitEndOfLease();
    }

    private void hangOnce(Exchange exchange) {
        if (!journal.has("hangs")) {
            journal.write("hangs");
            hang();
        }
    }

    private void completeWith(String kind, Processor completion) throws Exception {
        ConnectingEndpoint.addTo(a, journal::write);
        start(r -> {
            RouteDefinition route = kind.equals("master")
                    ? r.from("master:orders:" + ConnectingEndpoint.URI)
                    : r.from(ConnectingEndpoint.URI).routePolicy(ClusteredRoutePolicy.forNamespace("orders"));
            route.routeId("work").process(adding(completion)).threads(2).log("works");
        });
    }

    private void callGuardedRoute(String uri, Processor completion, Processor laterStep) throws Exception {
        RedlockLeadershipPolicy policy = new RedlockLeadershipPolicy();
        policy.setNamespace("orders");
        start(r -> r.from(uri).routePolicy(policy).process(adding(completion)));
        a.leading("orders");
        a.route(TestRoutes.of(
                r -> r.from("timer:caller?delay=0&repeatCount=1").to(uri).process(laterStep)));
    }

    private static Processor adding(Processor completion) {
        return exchange -> exchange.getUnitOfWork().addSynchronization(new SynchronizationAdapter() {
            @Override
            public void onDone(Exchange done) {
                try {
                    completion.process(done);
                } catch (Exception failed) {
                    throw new IllegalStateException(failed);
                }
            }

            @Override
            public int getOrder() {
                return LOWEST;
            }
        });
    }
}
