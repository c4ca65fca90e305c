// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.integration.LeaseReport;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.spi.Metrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What an engine tells operators without asking the nodes. */
class OperatorViewTest implements Metrics {

    private final ModelCluster cluster = new ModelCluster(3);
    private final Member a = cluster.member("a", RedlockOptions.builder(), this);
    private final Member b = cluster.member("b", RedlockOptions.builder());
    private final List<String> measured = new ArrayList<>();

    @Override
    public void lockWait(Wait result, long nanos) {
        measured.add(result + " " + Math.round(nanos / 1e9));
    }

    @Override
    public void lockHeld(long nanos) {
        measured.add("held " + Math.round(nanos / 1e9));
    }

    @Test
    void theLeasesComeOldestFirstWithAgeTokenAndWaiters() {
        a.redlock().election("jobs", new ElectionListener() {}).start();
        Lease old = cluster.tryAcquire(a, "old").orElseThrow();
        cluster.pass(Duration.ofSeconds(2));
        Lease young = cluster.tryAcquire(a, "x", "y").orElseThrow();
        List<CompletableFuture<Optional<Lease>>> waiting = List.of(waitFor("old", 9), waitFor("old", 9));
        cluster.pass(Duration.ofSeconds(1));

        List<LeaseReport> leases = a.redlock().admin().leases();

        assertThat(waiting).noneMatch(CompletableFuture::isDone);
        assertThat(leases).extracting(LeaseReport::lease).containsExactly(old, young);
        assertThat(leases).extracting(report -> report.age().toSeconds()).containsExactly(3L, 1L);
        assertThat(leases).extracting(LeaseReport::waiters).containsExactly(2, 0);
        assertThat(leases.get(0).fencingTokens()).containsExactly(old.fencingToken());
    }

    @Test
    void theMetricsGetEachWaitAndHoldOfALock() {
        a.redlock().election("jobs", new ElectionListener() {}).start();
        Lease theirs = cluster.tryAcquire(b, "job").orElseThrow();
        assertThat(cluster.tryAcquire(a, "job")).isEmpty();
        assertThat(cluster.await(waitFor("job", 2), Duration.ofSeconds(3))).isEmpty();
        waitFor("job", 2).cancel(false);
        CompletableFuture<Optional<Lease>> waiter = waitFor("job", 5);
        cluster.pass(Duration.ofSeconds(1));
        theirs.releaseAsync();
        Lease ours = cluster.await(waiter).orElseThrow();
        cluster.pass(Duration.ofSeconds(3));
        cluster.await(ours.releaseAsync());
        a.links().forEach(link -> link.down(true));
        cluster.awaitFailure(waitFor("job", 0));

        assertThat(measured)
                .containsExactly("BUSY 0", "TIMED_OUT 2", "CANCELLED 0", "ACQUIRED 1", "held 3", "FAILED 0");
    }

    @Test
    void aRefusedCallerLearnsTheHolderEvenIfItWaitedBehindAnother() {
        assertThat(cluster.tryAcquire(b, "job")).isPresent();
        CompletableFuture<Optional<Lease>> first = waitFor("job", 5);
        List<String> holders = new ArrayList<>();
        LeaseRequest request = a.redlock().request("job").timeout(Duration.ofMillis(500));

        assertThat(cluster.await(a.redlock().acquireAsync(request, Runnable::run, holders::add)))
                .isEmpty();

        assertThat(first).isNotDone();
        assertThat(holders).containsExactly(b.redlock().options().memberId());
    }

    @Test
    void leaderAndFollowerKnowHowLongTheLeaderHasLed() {
        LeaderElection leader = a.redlock().election("jobs", new ElectionListener() {});
        LeaderElection follower = b.redlock().election("jobs", new ElectionListener() {});
        assertThat(leader.leaderAge()).isEmpty();
        leader.start();
        cluster.pass(Duration.ofSeconds(20));
        follower.start();
        cluster.pass(Duration.ofMillis(40_500));

        assertThat(leader.leaderAge().map(Duration::toSeconds)).contains(60L);
        assertThat(follower.leaderAge().map(Duration::toSeconds)).contains(40L);
    }

    private CompletableFuture<Optional<Lease>> waitFor(String lock, int seconds) {
        return a.redlock().acquireAsync(a.redlock().request(lock).timeout(Duration.ofSeconds(seconds)));
    }
}
