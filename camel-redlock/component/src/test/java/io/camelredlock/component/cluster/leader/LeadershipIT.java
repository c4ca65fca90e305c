// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static io.camelredlock.component.Internals.viewsOf;
import static io.camelredlock.component.fixture.TestMember.awaitLeader;
import static io.camelredlock.component.fixture.TestMember.leaderOf;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The leader, as the views of several members report it. */
final class LeadershipIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(3);

    private TestMember a;
    private TestMember b;

    @BeforeEach
    void startMembers(RedisNodes nodes) throws Exception {
        a = TestMember.of(nodes, "a").withShortTtl().start();
        b = TestMember.of(nodes, "b").withShortTtl().start();
    }

    @AfterEach
    void stopMembers() {
        b.close();
        a.close();
    }

    @Test
    void followersKnowTheLeader() throws Exception {
        RedlockClusterView ofA = a.leading("orders");
        RedlockClusterView ofB = b.view("orders");

        await().until(() -> ofB.getLeader().isPresent());
        assertThat(ofB.getLeader().orElseThrow()).satisfies(leader -> {
            assertThat(leader.getId()).isEqualTo(a.id());
            assertThat(leader.isLocal()).isFalse();
            assertThat(leader.isLeader()).isTrue();
        });
        await().untilAsserted(
                        () -> assertThat(ofB.getMembers()).extracting("id").containsExactly(b.id(), a.id()));
        assertThat(ofA.getLeader().orElseThrow().isLocal()).isTrue();

        ofB.setDisabled(true);
        a.service.releaseView(ofA);
        await().until(() -> ofB.getLeader().isEmpty());
    }

    @Test
    void anOrderlyStopHandsOverWithoutAnExpiry() throws Exception {
        try (RedisNodes own = RedisNodes.start(3);
                TestMember first = TestMember.of(own, "first");
                TestMember next = TestMember.of(own, "next")) {
            first.service.setTtl(PATIENCE.multipliedBy(6).toMillis());
            next.service.setTtl(PATIENCE.multipliedBy(6).toMillis());
            RedlockClusterView ofFirst = first.start().leading("orders");
            RedlockClusterView ofNext = next.start().view("orders");
            await().until(() -> leaderOf(ofNext).equals(first.id()));

            first.service.releaseView(ofFirst);

            TestMember.awaitLeader(ofNext);
            assertThat(ofFirst.getLocalMember().isLeader()).isFalse();
        }
    }

    @Test
    void leadsAgainAfterEachRestart(RedisNodes nodes) throws Exception {
        RedlockClusterView view = a.leading("orders");

        for (int restart = 0; restart < 3; restart++) {
            a.service.stop();
            assertThat(view.getLocalMember().isLeader()).isFalse();
            await().until(() -> isFree(nodes, "orders"));
            a.service.start();
            awaitLeader(view);
        }
    }

    @Test
    void aRestartSkipsReleasedViews() throws Exception {
        a.service.releaseView(a.leading("orders"));

        a.service.stop();
        a.service.start();

        RedlockClusterView ofB = b.leading("orders");
        assertThat(viewsOf(a.service).peek("orders"))
                .hasValueSatisfying(
                        election -> assertThat(election.view().isStarted()).isFalse());
        assertThat(leaderOf(ofB)).isEqualTo(b.id());
    }

    @Test
    void membersWithTheSameIdentityNeverBothLead(RedisNodes nodes) throws Exception {
        b.service.setId("same");
        a.service.setId("same");
        try (TestMember twin = TestMember.of(nodes, "a").withShortTtl().start()) {
            RedlockClusterView ofA = a.leading("orders");
            RedlockClusterView ofTwin = twin.view("orders");

            await().until(() -> leaderOf(ofTwin).equals(a.id()));
            assertThat(twin.id()).isNotEqualTo(a.id());
            assertThat(ofTwin.getLocalMember().isLeader()).isFalse();
            assertThat(ofA.getLocalMember().isLeader()).isTrue();
        }
    }

    @Test
    void servicesNamespacesAndContextsAreIndependent(RedisNodes nodes) throws Exception {
        RedlockClusterService second = new RedlockClusterService();
        second.setNodes(nodes.addresses());
        second.setKeyPrefix("other:");
        second.setTtl(2_000); // a new prefix has no marker yet, which causes a takeover wait
        a.context.addService(second);

        RedlockClusterView first = a.leading("orders");
        RedlockClusterView invoices = b.leading("invoices");
        RedlockClusterView other = (RedlockClusterView) second.getView("orders");
        awaitLeader(other);

        assertThat(first.getLocalMember().isLeader()).isTrue();
        assertThat(invoices.getLocalMember().isLeader()).isTrue();
    }

    @Test
    void aDisabledViewOnlyObserves() throws Exception {
        RedlockClusterView ofA = a.leading("orders");
        RedlockClusterView ofB = b.view("orders");

        ofA.setDisabled(true);

        awaitLeader(ofB);
        await().until(() -> leaderOf(ofA).equals(b.id()));
        assertThat(ofA.isDisabled()).isTrue();
        assertThat(ofA.isStarted()).isTrue();

        ofA.setDisabled(false);
        ofB.setDisabled(true);
        awaitLeader(ofA);
    }

    @Test
    void aViewDisabledBeforeItStartsDoesNotCompete(RedisNodes nodes) throws Exception {
        try (TestMember late = TestMember.of(nodes, "late").withShortTtl().addService()) {
            RedlockClusterView view = late.view("orders");
            view.setDisabled(true);
            late.start();

            RedlockClusterView ofA = a.leading("orders");
            await().until(() -> leaderOf(view).equals(a.id()));
            a.service.releaseView(ofA);
            await().until(() -> leaderOf(view).equals("nobody"));
            view.setDisabled(false);
            awaitLeader(view);
        }
    }

    static boolean isFree(RedisNodes nodes, String namespace) {
        return nodes.stream().allMatch(node -> node.keys("*" + namespace).isEmpty());
    }
}
