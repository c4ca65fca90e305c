// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.claims;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.camel.Consumer;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.support.SynchronizationAdapter;
import org.apache.camel.support.service.ServiceHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leader whose term an outage has ended claims its namespace while an exchange of that term runs. */
@Tag("slow")
@Tag("camel-contract")
final class LeaderClaimIT extends TwoMembers {

    private static final List<String> BUSY = List.of("master", "policy", "completion", "group", "part");

    private final Rivals.Gate stepMayEnd = new Rivals.Gate();
    private final Rivals.Gate partMayFail = new Rivals.Gate();
    private final Set<String> begun = ConcurrentHashMap.newKeySet();
    private final Set<String> running = ConcurrentHashMap.newKeySet();

    @AfterEach
    void endSteps() {
        partMayFail.open();
        stepMayEnd.open();
    }

    /** The first run in a namespace is long. Each later one writes down whether that has ended. */
    private void work(String namespace) {
        if (begun.add(namespace)) {
            running.add(namespace);
            stepMayEnd.pass();
            running.remove(namespace);
        } else {
            journal.write(namespace + (running.contains(namespace) ? " beside" : " after"));
        }
    }

    /** Ends the whole exchange after the loss, while its other part goes on. */
    private void failBesideLongPart() {
        partMayFail.pass();
        if (running.contains("part")) {
            throw new IllegalStateException("a part fails");
        }
    }

    private RouteBuilder routes() {
        Processor inCompletion =
                exchange -> exchange.getExchangeExtension().addOnCompletion(new SynchronizationAdapter() {
                    @Override
                    public void onDone(Exchange done) {
                        work("completion");
                    }
                });
        return TestRoutes.of(r -> {
            r.from("master:master:timer:master?delay=0&period=200").process(exchange -> work("master"));
            r.from("timer:policy?delay=0&period=200")
                    .routePolicy(ClusteredRoutePolicy.forNamespace("policy"))
                    .process(exchange -> work("policy"));
            r.from("master:completion:timer:completion?delay=0&period=200").process(inCompletion);
            r.from("master:group:timer:group?delay=0&period=200")
                    .aggregate(r.constant(1), AggregationStrategies.useLatest())
                    .completionInterval(200)
                    .process(exchange -> work("group"));
            r.from("master:part:timer:part?delay=0&repeatCount=1").to("direct:parts");
            r.from("direct:parts")
                    .multicast()
                    .parallelProcessing()
                    .stopOnException()
                    .process(exchange -> work("part"))
                    .process(exchange -> failBesideLongPart());
            r.from("master:idle:timer:idle?delay=1h").log("never");
        });
    }

    /** Lets the first member lose all terms amid long steps, and returns when the idle namespace has a new leader. */
    private void restartAmidSteps(RedisNodes nodes) throws Exception {
        shortenTtl();
        a.route(routes()).start();
        await().until(() -> running.containsAll(BUSY) && a.service.isLeader("idle"));
        b.route(routes()).start();

        nodes.forEach(RedisNode::kill);
        nodes.forEach(RedisNode::restartEmpty);

        await().until(() -> !a.service.isLeader("idle") && !a.service.isLeader("part"));
        partMayFail.open();
        await().until(() -> a.service.isLeader("idle") || b.service.isLeader("idle"));
    }

    @Test
    void nobodyLeadsUntilTheExchangeHasEnded(RedisNodes nodes) throws Exception {
        restartAmidSteps(nodes);

        await().pollDelay(TestMember.TTL).until(() -> true);
        assertThat(journal.entries()).isEmpty();
        for (String namespace : BUSY) {
            assertThat(TestMember.leaderOf(b.peek(namespace))).as(namespace).isEqualTo("nobody");
            assertThat(TestMember.leaderOf(a.peek(namespace))).as(namespace).isEqualTo("nobody");
        }
        assertThat(new RedlockAdmin(a.context, null, "test").overview().toString())
                .contains("namespace=master, role=claiming");

        stepMayEnd.open();
        await().until(() -> BUSY.stream().allMatch(namespace -> journal.has(namespace + " after")));
        assertThat(journal.entries()).noneMatch(entry -> entry.endsWith("beside"));
    }

    /** Camel stops one route at a time, so the policy cannot stop its route while another stop waits for work. */
    @Test
    void nobodyLeadsBesideARouteThatItsPolicyHasYetToStop(RedisNodes nodes) throws Exception {
        shortenTtl();
        for (TestMember member : List.of(a, b)) {
            member.route(TestRoutes.of(r -> {
                r.from("timer:ticks?delay=0&period=200")
                        .routePolicy(ClusteredRoutePolicy.forNamespace("ticks"))
                        .process(journal.step(member.context.getName()));
                r.from("master:idle:timer:idle?delay=1h").log("never");
            }));
        }
        a.route(TestRoutes.of(r -> r.from("timer:long?delay=0&repeatCount=1")
                        .routeId("long")
                        .process(exchange -> work("long"))))
                .start();
        await().until(() -> journal.has("a") && running.contains("long") && a.service.isLeader("idle"));
        b.start();
        Consumer ofLongRoute = a.context.getRoute("long").getConsumer();
        FutureTask<Boolean> stop = new FutureTask<>(
                () -> a.context.getRouteController().stopRoute("long", PATIENCE.toSeconds(), TimeUnit.SECONDS, true));
        new Thread(stop).start();
        await().until(() -> !ServiceHelper.isStarted(ofLongRoute));

        nodes.forEach(RedisNode::kill);
        nodes.forEach(RedisNode::restartEmpty);
        for (String namespace : List.of("ticks", "idle")) {
            await().until(() -> !a.service.isLeader(namespace));
            a.peek(namespace).setDisabled(true);
        }

        await().until(() -> b.service.isLeader("idle"));
        await().pollDelay(TestMember.TTL).until(() -> true);
        stepMayEnd.open();
        assertThat(stop).succeedsWithin(PATIENCE);
        await().until(() -> journal.count("b") > 2);
        assertThat(journal.entries()).isSorted();
    }

    @Test
    void abandonLetsTheClaimExpire(RedisNodes nodes) throws Exception {
        restartAmidSteps(nodes);

        assertThat(new RedlockAdmin(a.context, null, "test").abandon("master")).contains("abandoned");

        await().until(() -> journal.has("master beside"));
        assertThat(journal.entries()).containsOnly("master beside");
    }

    @Test
    void theClaimEndsAtTheShutdownTimeout(RedisNodes nodes) throws Exception {
        a.context.getShutdownStrategy().setTimeout(Duration.ofSeconds(8).toSeconds());

        restartAmidSteps(nodes);

        await().until(() -> journal.has("master beside"));
    }
}
