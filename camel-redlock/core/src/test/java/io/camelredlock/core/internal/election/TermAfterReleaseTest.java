// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelServer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An election knows whether every earlier leader has released. Only then may a Camel route start at once. */
class TermAfterReleaseTest {

    private static final Duration ANY_WAIT = Duration.ofSeconds(20);

    @ParameterizedTest
    @CsvSource({"1, GUARDED, true", "3, GUARDED, true", "3, STRICT, false", "3, CLASSIC, false"})
    void aReleaseCountsIfTheNodesCanProveIt(int nodes, Takeover takeover, boolean counts) {
        ModelCluster cluster = new ModelCluster(nodes, takeover);
        LeaderElection first = join(cluster, "a");
        LeaderElection second = join(cluster, "b");

        stop(cluster, first);

        assertFollowsRelease(second, counts);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anExpiryDoesNotCountButTheNextReleaseDoes(int nodes) {
        ModelCluster cluster = new ModelCluster(nodes);
        LeaderElection first = join(cluster, "a");
        LeaderElection second = join(cluster, "b");

        first.abandon();
        LeaderElection third = afterAnyWait(cluster, "c");
        assertFollowsRelease(second, false);

        stop(cluster, second);
        assertFollowsRelease(third, true);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void nodesThatHaveForgottenTheLeaderProveNothing(int nodes) {
        ModelCluster cluster = new ModelCluster(nodes);
        LeaderElection only = join(cluster, "a");
        assertFollowsRelease(only, true);

        cluster.servers().forEach(ModelServer::flush);
        cluster.pass(ANY_WAIT);

        assertFollowsRelease(only, false);
    }

    /** The lease of the forgotten leader may have lasted until the end of the wait. */
    @ParameterizedTest
    @CsvSource({"100, false", "1100, true"})
    void aMemberThatFirstAsksAfterTheWaitCountsItForASecond(long millisAfterWait, boolean counts) {
        ModelCluster cluster = new ModelCluster(3);
        Redlock late = cluster.member("late").redlock();
        cluster.servers().forEach(ModelServer::flush);
        LeaderElection waiting = late.election("other", new ElectionListener() {});
        waiting.start();
        for (long millis = 0; !waiting.isLeader() && millis < ANY_WAIT.toMillis(); millis += 10) {
            cluster.pass(Duration.ofMillis(10));
        }
        assertFollowsRelease(waiting, false);
        cluster.pass(Duration.ofMillis(millisAfterWait));

        LeaderElection election = late.election("orders", new ElectionListener() {});
        election.start();
        cluster.pass(Duration.ofMillis(100));

        assertFollowsRelease(election, counts);
    }

    private static LeaderElection afterAnyWait(ModelCluster cluster, String member) {
        cluster.pass(ANY_WAIT);
        return join(cluster, member);
    }

    private static LeaderElection join(ModelCluster cluster, String member) {
        LeaderElection election = cluster.member(member).redlock().election("orders", new ElectionListener() {});
        election.start();
        cluster.pass(ANY_WAIT);
        return election;
    }

    private static void stop(ModelCluster cluster, LeaderElection leader) {
        leader.stop(CompletableFuture.completedFuture(null));
        cluster.pass(ANY_WAIT);
    }

    private static void assertFollowsRelease(LeaderElection leader, boolean expected) {
        long token = leader.fencingToken().orElseThrow();
        assertThat(leader.followsRelease(token)).isEqualTo(expected);
        assertThat(leader.followsRelease(token - 1)).as("another term").isFalse();
        assertThat(leader.followsRelease(0)).as("no term").isFalse();
    }
}
