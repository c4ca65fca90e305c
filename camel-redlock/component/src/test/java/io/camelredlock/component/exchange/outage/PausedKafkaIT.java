// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.core.Lease;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.Route;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.support.service.ServiceHelper;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A term or a lock ends amid a record whose consumer Camel has paused. With auto-commit, Kafka would skip it if it
 * failed.
 */
@Tag("slow")
@Tag("scenario")
@Execution(ExecutionMode.CONCURRENT)
class PausedKafkaIT {

    private static final String AUTO_COMMIT = "autoCommitIntervalMs=1";

    private static KafkaBroker kafka;

    private final RedisNodes nodes = RedisNodes.start(1);
    private final TestMember member = TestMember.of(nodes, "a");
    private final Journal begun = new Journal();
    private final Journal done = new Journal();
    private final CompletableFuture<?> termEnded = new CompletableFuture<>();

    @BeforeAll
    static void startKafka(@TempDir Path folder) throws Exception {
        kafka = new KafkaBroker(folder);
    }

    @AfterAll
    static void stopKafka() {
        kafka.close();
    }

    @AfterEach
    void stop() {
        termEnded.complete(null);
        member.close();
        nodes.close();
    }

    @Test
    void aClusteredRouteFinishesItsRecord() throws Exception {
        Route route = start(topic("finished", AUTO_COMMIT, "slow"));

        endTerm(() -> awaitPause(route));

        await().until(() -> done.has("slow"));
        assertThat(begun.entries()).containsExactly("slow");
    }

    @Test
    void theWayRoundReturnsTheRecordsThatAreNotDone() throws Exception {
        Route route = start(topic("returned", KafkaBroker.COMMITS_ITSELF, "early", "slow", "late"));

        endTerm(() -> awaitPause(route));

        await().until(() -> done.has("late"));
        assertThat(begun.entries()).containsExactly("early", "slow", "slow", "late");
        assertThat(done.entries()).containsExactly("early", "slow", "late");
    }

    @Test
    void aMasterRouteThatDrainsLosesNoRecord() throws Exception {
        Route route = start("master:n:" + topic("drained", AUTO_COMMIT, "slow"));
        member.peek("n").setDisabled(true);
        await().until(() -> ServiceHelper.isSuspended(MasterRouteShutdown.delegateOf(route)));

        endTerm(() -> {});
        member.peek("n").setDisabled(false);

        await().until(() -> done.has("slow"));
    }

    @Test
    void theWayRoundReturnsARecordThatLosesItsLockWhileItsRouteStops() throws Exception {
        CompletableFuture<Lease> lock = new CompletableFuture<>();
        Route route = start(
                topic("locked", KafkaBroker.COMMITS_ITSELF, "slow"),
                from -> from.to("redlock:order")
                        .process(record -> lock.complete(record.getProperty(RedlockConstants.LEASE, Lease.class))));
        ServiceHelper.suspendService(route.getConsumer());

        nodes.get(0).freeze();
        await().until(() -> !lock.join().isValid());
        termEnded.complete(null);
        nodes.get(0).thaw();
        member.context.getRouteController().stopRoute("in");
        member.context.getRouteController().startRoute("in");

        await().until(() -> done.has("slow"));
        assertThat(begun.entries()).containsExactly("slow", "slow");
    }

    private static void awaitPause(Route route) {
        await().until(() -> ServiceHelper.isSuspended(route.getConsumer()));
    }

    private void endTerm(Runnable beforeNextStep) {
        nodes.get(0).freeze();
        await().until(() -> member.peek("n").fencingToken().isEmpty());
        beforeNextStep.run();
        termEnded.complete(null);
        nodes.get(0).thaw();
    }

    private static String topic(String name, String options, String... records) throws Exception {
        kafka.create(List.of(name));
        List.of(records).forEach(record -> kafka.send(name, record));
        return "kafka:%s?groupId=%s&autoOffsetReset=earliest&breakOnFirstError=true&pollTimeoutMs=500&brokers=%s&%s"
                .formatted(name, name, kafka.address, options);
    }

    private Route start(String uri) throws Exception {
        return start(uri, route -> {
            if (uri.startsWith("kafka:")) {
                route.routePolicy(ClusteredRoutePolicy.forNamespace("n"), new RedlockLeadershipPolicy());
            }
        });
    }

    private Route start(String uri, ThrowingConsumer<RouteDefinition> guard) throws Exception {
        member.addService()
                .route(TestRoutes.of(r -> {
                    RouteDefinition route = r.from(uri).routeId("in");
                    guard.accept(route);
                    route.process(record -> {
                                begun.write(record.getMessage().getBody(String.class));
                                if (begun.has("slow")) {
                                    termEnded.join();
                                }
                            })
                            .process(record -> done.write(record.getMessage().getBody(String.class)));
                }))
                .start();
        await().until(() -> begun.has("slow"));
        return member.context.getRoute("in");
    }
}
