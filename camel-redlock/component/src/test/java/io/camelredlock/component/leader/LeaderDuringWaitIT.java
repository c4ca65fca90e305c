// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.leader;

import static io.camelredlock.component.fixture.TestMember.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.testkit.RedisNodes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a follower reports while the winner of an election sits out a takeover wait. */
@Tag("slow")
final class LeaderDuringWaitIT {

    @Test
    void nobodyIsNamedUntilAMemberLeads() throws Exception {
        try (RedisNodes nodes = RedisNodes.start(1);
                TestMember a = TestMember.started(nodes, "a");
                TestMember b = TestMember.started(nodes, "b")) {
            RedlockClusterView ofA = a.leading("orders");
            RedlockClusterView ofB = b.view("orders");
            ofB.setDisabled(true);
            nodes.get(0).kill();
            await().atMost(SOON)
                    .until(() -> ofA.getLeader().isEmpty() && ofB.getLeader().isEmpty());

            nodes.get(0).restartEmpty();

            await().atMost(SOON.multipliedBy(3)).until(() -> ofB.getLeader().isPresent());
            assertThat(b.service
                            .redlock()
                            .takeoverDelay()
                            .filter(wait -> wait.cause() == TakeoverCause.RESTART && wait.everyLock()))
                    .isEmpty();
            TestMember.awaitLeader(ofA);
        }
    }
}
