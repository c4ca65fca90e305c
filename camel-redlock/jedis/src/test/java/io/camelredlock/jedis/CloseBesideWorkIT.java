// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import static io.camelredlock.jedis.fixture.Engines.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.core.recipes.Permits;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An engine closes, and another member asks for its leases at once. */
@Tag("thorough")
final class CloseBesideWorkIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(1);

    @RegisterExtension
    final Engines engines = new Engines();

    private Redlock closing;
    private Redlock next;

    @BeforeEach
    void connect(RedisNodes nodes) {
        closing = engines.connected(nodes.addresses(), RedlockOptions.builder());
        next = engines.connected(nodes.addresses(), RedlockOptions.builder());
    }

    @Test
    void theLockOfUseStaysWhileItsWorkRuns() {
        assertThatThrownBy(() -> closing.use(closing.request("report"), (lease, signal) -> {
                    closing.close();
                    assertThat(signal.isAborted()).isTrue();
                    assertThat(next.tryAcquire("report")).isEmpty();
                    return true;
                }))
                .isInstanceOf(LeaseLostException.class);
    }

    @Test
    void everyLeaseThatNobodyHasReleasedIsLeftToExpire() throws Exception {
        Lease acquired = Engines.hold(closing, "acquired");
        Lock lock = closing.lock("locked");
        assertThat(lock.tryLock()).isTrue();
        assertThat(new Permits(closing, 1).acquire(closing.request("permit"))).isPresent();
        assertThat(new Once(closing, "mails").begin("key")).isPresent();
        Engines.hold(closing, "released").releaseAsync();

        closing.close();

        assertThat(next.tryAcquire("acquired")).isEmpty();
        assertThat(next.tryAcquire("locked")).isEmpty();
        assertThat(next.tryAcquire("permit")).isEmpty();
        assertThat(new Once(next, "mails").tryBegin("key")).isEmpty();
        assertThat(next.tryAcquire("released")).isPresent();
        assertThatThrownBy(lock::unlock).isInstanceOf(LeaseLostException.class);
        acquired.close(); // Its holder may still end it, although the engine cannot reach Redis any more.
    }

    @Test
    void aLeadershipStaysUnlessItsWorkHasDrained(RedisNodes nodes) {
        lead("working");
        lead("draining").stop(new CompletableFuture<>());
        lead("drained").stop(CompletableFuture.completedFuture(null));

        closing.close();

        assertThat(nodes.get(0).pttl(Engines.leaderKey("working"))).isPositive();
        assertThat(nodes.get(0).pttl(Engines.leaderKey("draining"))).isPositive();
        assertThat(nodes.get(0).pttl(Engines.leaderKey("drained"))).isNegative();
    }

    @Test
    void onlyAJobThatMayStillWorkKeepsItsLock() throws Exception {
        Instant tick = Instant.now().truncatedTo(ChronoUnit.DAYS);
        ScheduledJob begun = job("begun");
        assertThat(begun.begin(tick, begun.request(), true).join()).isPresent();
        ScheduledJob recorded = job("recorded");
        recorded.begin(tick, recorded.request(), true)
                .join()
                .orElseThrow()
                .succeed()
                .toCompletableFuture()
                .join();
        CompletableFuture<Runnable> queued = new CompletableFuture<>();
        job("queued").run(tick, queued::complete, run -> {});
        await().until(queued::isDone);
        CompletableFuture<Runnable> finished = new CompletableFuture<>();
        job("finished").run(tick, finished::complete, run -> {});
        finished.join().run();

        closing.close();

        assertThat(next.tryAcquire("begun")).isEmpty();
        assertThat(next.tryAcquire("recorded", "queued", "finished")).isPresent();
    }

    private ScheduledJob job(String name) {
        return new ScheduledJob(closing, name, Schedule.every(Duration.ofDays(1)));
    }

    private LeaderElection lead(String namespace) {
        LeaderElection election = closing.election(namespace, new ElectionListener() {});
        election.start();
        await().until(election::isLeader);
        return election;
    }
}
