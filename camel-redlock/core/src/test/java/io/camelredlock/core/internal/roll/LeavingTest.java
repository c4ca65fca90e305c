// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.roll;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.simulation.MutedLog;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A lease that a stopping member leaves to expire delays only its own name (S-P1). */
@ExtendWith(MutedLog.class)
final class LeavingTest {

    private final ModelCluster cluster = new ModelCluster(1, Takeover.ROLL_CALL);
    private final Member leaver = cluster.member("leaver");

    private void assertThatFreeLocksDoNotWait() {
        leaver.redlock().close();
        Member next = cluster.member("next");
        cluster.pass(Duration.ofSeconds(1));

        assertThat(cluster.tryAcquire(next, "free")).isPresent();
    }

    @Test
    void afterAnAbandonedLease() {
        cluster.pass(Duration.ofSeconds(10));
        cluster.tryAcquire(leaver, "stock").orElseThrow().abandon();

        assertThatFreeLocksDoNotWait();
    }

    @Test
    void afterAnElectionThatNobodyHasStopped() {
        LeaderElection election = leaver.redlock().election("orders", new ElectionListener() {});
        election.start();
        cluster.pass(Duration.ofSeconds(10));
        assertThat(election.isLeader()).isTrue();

        assertThatFreeLocksDoNotWait();
    }
}
