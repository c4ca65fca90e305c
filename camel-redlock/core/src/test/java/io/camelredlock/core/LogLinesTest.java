// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.internal.acquire.ForceReleaseRound;
import io.camelredlock.core.internal.election.LeadershipTerm;
import io.camelredlock.core.internal.lease.HeldLease;
import io.camelredlock.core.internal.takeover.InfoLog;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the engine logs and throws on one Redis. */
class LogLinesTest {

    private static final Resource JOB = Resource.lock("job");

    private final InfoLog log =
            new InfoLog(HeldLease.class, LeaderElection.class, LeadershipTerm.class, ForceReleaseRound.class);
    private final ModelCluster cluster = new ModelCluster(1);
    private final ModelServer redis = cluster.servers().get(0);
    private final Member a = cluster.member("a");

    @AfterEach
    void stopCapturing() {
        log.close();
    }

    @Test
    void aRestartIsLoggedOnceAndNotAsATakeover() {
        LeaderElection election = a.redlock().election("jobs", new ElectionListener() {});
        election.start();
        cluster.pass(Duration.ofSeconds(1));
        redis.forget();
        cluster.pass(Duration.ofSeconds(2));

        assertThat(election.isLeader()).isFalse();
        assertThat(lines("restart")).singleElement().asString().contains("WARN", "leadership of 'jobs'", "lost");
        assertThat(lines("TAKEN_OVER")).isEmpty();
    }

    @Test
    void aRestartIsNoTakeoverEvenIfAnotherMemberReconnectsFirst() {
        Lease lease = cluster.tryAcquire(a, "job").orElseThrow();
        redis.forget();
        redis.takeBy("b", JOB, Duration.ofSeconds(3));
        cluster.await(lease.verifyAsync());

        assertThat(lines("lost:"))
                .singleElement()
                .asString()
                .contains("restart")
                .doesNotContainIgnoringCase("taken");
        assertThat(lease.loss().map(Loss::reason)).as("released programs").contains(Loss.Reason.TAKEN_OVER);
    }

    @Test
    void aTrueTakeoverSaysSo() {
        Lease lease = cluster.tryAcquire(a, "job").orElseThrow();
        redis.takeBy("b", JOB, Duration.ofSeconds(3));
        cluster.await(lease.verifyAsync());

        assertThat(lines("lost:")).singleElement().asString().contains("another holder has taken it over");
    }

    @Test
    void aLeaderThatStopsSaysSoOnce() {
        LeaderElection election = a.redlock().election("jobs", new ElectionListener() {});
        election.start();
        cluster.pass(Duration.ofSeconds(1));
        cluster.await(election.stop(CompletableFuture.completedFuture(null)));

        assertThat(lines("leadership of 'jobs'")).singleElement().asString().contains("INFO", "gives up");
    }

    @Test
    void oneRedisIsNoQuorumOfOne() {
        a.link(0).down(true);

        assertThat(cluster.awaitFailure(
                        a.redlock().acquireAsync(a.redlock().request("job").timeout(Duration.ZERO))))
                .hasMessage("acquire of ['job'] failed: node-1: not connected: down");
    }

    @Test
    void aNameCannotForgeALine() {
        String name = "x\nFORGED\r\u001b[2J\u2028y";
        a.redlock().election(name, new ElectionListener() {}).start();
        Lease lease = cluster.tryAcquire(a, name).orElseThrow();
        cluster.await(a.redlock().forceReleaseAsync(Resource.lock(name)));
        Throwable lost = cluster.awaitFailure(lease.extendAsync(Duration.ofSeconds(3)));

        String escaped = "x\\nFORGED\\u000d\\u001b[2J\\u2028y";
        assertThat(lines("FORGED")).hasSize(3).allMatch(line -> line.contains(escaped));
        assertThat(lost).hasMessageContaining(escaped);
    }

    private List<String> lines(String text) {
        return log.lines().stream().filter(line -> line.contains(text)).toList();
    }
}
