// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a follower reports while the winner of an election sits out a takeover wait. */
@Tag("slow")
final class LeaderDuringWaitIT {

    @Test
    void nobodyIsNamedUntilAMemberLeads() throws Exception {
        try (RedisNodes nodes = RedisNodes.start(1);
                TestMember a = TestMember.of(nodes, "a").withShortTtl().start();
                TestMember b = TestMember.of(nodes, "b").withShortTtl().start()) {
            RedlockClusterView ofA = a.leading("orders");
            RedlockClusterView ofB = b.view("orders");
            ofB.setDisabled(true);
            nodes.get(0).kill();
            await().until(() -> ofA.getLeader().isEmpty() && ofB.getLeader().isEmpty());

            nodes.get(0).restartEmpty();

            await().until(() -> ofB.getLeader().isPresent());
            assertThat(b.service
                            .redlock()
                            .takeoverDelay()
                            .filter(wait -> wait.cause() == TakeoverCause.RESTART && wait.everyLock()))
                    .isEmpty();
            TestMember.awaitLeader(ofA);
        }
    }

    @Test
    void aStrictFollowerNamesNobodyDuringTheWaitOfTheWinner() throws Exception {
        try (RedisNodes nodes = RedisNodes.start(1);
                TestMember a = TestMember.of(nodes, "a").withShortTtl();
                TestMember b = TestMember.of(nodes, "b").withShortTtl()) {
            a.service.setTakeover(Takeover.STRICT);
            b.service.setTakeover(Takeover.STRICT);
            RedlockClusterView ofB = b.start().view("orders");
            ofB.setDisabled(true);
            await().until(() -> nodes.get(0).keys("*leader:orders").isEmpty());
            long start = System.nanoTime();

            RedlockClusterView ofA = a.start().view("orders");

            await().until(() -> ofB.getLeader().isPresent());
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(TestMember.TTL);
            assertThat(TestMember.leaderOf(ofB)).isEqualTo(a.id());
            TestMember.awaitLeader(ofA);
        }
    }
}
