// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static io.camelredlock.component.Internals.electionOf;
import static io.camelredlock.component.fixture.TestMember.TTL;
import static io.camelredlock.component.fixture.TestMember.awaitLeader;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Members whose nodes fail, freeze or return. */
@Tag("camel-contract")
@Tag("slow")
final class OutageIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(3);

    private final Journal journal = new Journal();

    @Test
    void aContextStartsWithoutAnyNodeAndLeadsWhenTheyCome(RedisNodes nodes) throws Exception {
        nodes.forEach(RedisNode::kill);
        try (TestMember a = TestMember.of(nodes, "a")
                .withShortTtl()
                .route(TestRoutes.master("orders", "work", journal.step("a")))) {
            CompletableFuture<Void> start = CompletableFuture.runAsync(() -> start(a));
            await().until(start::isDone);
            start.join();
            assertThat(a.context.isStarted()).isTrue();
            assertThat(a.service.isLeader("orders")).isFalse();

            nodes.forEach(RedisNode::restart);

            await().until(() -> a.service.isLeader("orders"));
            await().until(() -> journal.has("a"));
        }
    }

    @Test
    void startsOnFrozenNodesAndLeadsLater(RedisNodes nodes) throws Exception {
        nodes.forEach(RedisNode::freeze);
        try (TestMember a = TestMember.of(nodes, "a").withShortTtl().start()) {
            RedlockClusterView view = a.view("orders");
            await().during(TTL)
                    .atMost(TTL.multipliedBy(2))
                    .until(() -> view.getLeader().isEmpty());

            nodes.forEach(RedisNode::thaw);

            awaitLeader(view);
        }
    }

    @Test
    void aFrozenNodeDoesNotBlockTheStop(RedisNodes nodes) throws Exception {
        try (TestMember a = withDefaults(nodes.addresses())) {
            RedlockClusterView view = a.leading("orders");
            nodes.get(0).freeze();

            CompletableFuture<Void> stop = CompletableFuture.runAsync(a::close);

            await().until(stop::isDone);
            assertThat(view.getLocalMember().isLeader()).isFalse();
            await().atMost(Duration.ofSeconds(5)) // before they can expire
                    .until(() -> nodes.all().subList(1, 3).stream()
                            .allMatch(node -> node.keys("*orders").isEmpty()));
        }
    }

    @Test
    void aStopWaitsForDistantNodes(RedisNodes nodes) throws Exception {
        NodeLinks links = nodes.links();
        links.delay(Duration.ofMillis(30));
        try (TestMember a = withDefaults(links.addresses())) {
            a.leading("orders");
        }
        assertThat(nodes.stream().filter(node -> node.keys("*orders").isEmpty()).count())
                .isGreaterThanOrEqualTo(2);
    }

    @Test
    void aRestartedMemberInheritsNoLeadership(RedisNodes nodes) throws Exception {
        try (TestMember first = TestMember.of(nodes, "a").withShortTtl().start();
                TestMember again = TestMember.of(nodes, "a").withShortTtl().start()) {
            electionOf(first.leading("orders")).abandon(); // its keys stay, as after a crash
            RedlockClusterView view = again.view("orders");
            view.addEventListener(journal.leadership());
            assertThat(view.getLocalMember().isLeader()).isFalse();

            await().until(() -> view.getLocalMember().isLeader());
            await().until(() -> journal.has("leads"));
            assertThat(journal.entries()).startsWith("follows");
        }
    }

    @Test
    void deletedKeysEndTheTerm(RedisNodes nodes) throws Exception {
        try (TestMember a = TestMember.of(nodes, "a").withShortTtl().start()) {
            RedlockClusterView view = a.leading("orders");
            long token = view.fencingToken().orElseThrow();

            // The member leads once a quorum has answered, so its key may reach one of these nodes after the first
            // deletion.
            await().until(() -> {
                nodes.all()
                        .subList(0, 2)
                        .forEach(node -> node.keys("*orders").forEach(key -> node.ask(jedis -> jedis.del(key))));
                return view.fencingToken().orElse(0) != token;
            });

            await().atMost(TTL.multipliedBy(2).plus(PATIENCE))
                    .until(() -> view.fencingToken().orElse(0) > token);
        }
    }

    @Test
    void reportsALossBeforeTheKeysExpire(RedisNodes nodes) throws Exception {
        try (TestMember a = TestMember.of(nodes, "a").withShortTtl().start()) {
            RedlockClusterView view = a.leading("orders");
            nodes.forEach(RedisNode::freeze);

            await().pollDelay(TTL).until(() -> true);
            assertThat(view.getLocalMember().isLeader()).isFalse();

            nodes.forEach(RedisNode::thaw);
            await() // the nodes were unreachable, so a takeover wait may follow
                    .until(() -> view.getLocalMember().isLeader());
        }
    }

    private static TestMember withDefaults(String nodes) throws Exception {
        return TestMember.of(nodes, "a").start();
    }

    private static void start(TestMember member) {
        try {
            member.start();
        } catch (Exception failed) {
            throw new AssertionError("the member did not start", failed);
        }
    }
}
