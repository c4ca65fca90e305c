// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Loss;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** Threads or timers are unavailable for some seconds, and the engine catches up afterwards. */
class FailingThreadsTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration OUTAGE = Duration.ofSeconds(6);

    private final ModelCluster cluster = new ModelCluster(3);
    private final ClientClock clock = new ClientClock(cluster.time(), 1);
    private final List<ModelNode> links = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private boolean exhausted;
    private int refused;

    private Redlock engine(Scheduler scheduler, Executor callbacks) {
        cluster.servers().forEach(server -> links.add(new ModelNode(cluster.time(), clock, server)));
        RedlockOptions options =
                RedlockOptions.builder().ttl(Duration.ofSeconds(3)).build();
        links.forEach(link -> link.checkEvery(SECOND));
        Redlock engine =
                new Redlock(links, options, new Environment(clock, scheduler, callbacks, new Random(3), () -> {}));
        cluster.pass(Duration.ofSeconds(10));
        return engine;
    }

    private void refuseIfExhausted() {
        if (exhausted) {
            refused++;
            throw new OutOfMemoryError("unable to create native thread");
        }
    }

    private LeaderElection election(Redlock engine) {
        return engine.election("orders", new ElectionListener() {
            @Override
            public void gained(LeaderElection election) {
                told.add("gained");
            }

            @Override
            public void lost(LeaderElection election, Loss loss) {
                told.add("lost");
            }
        });
    }

    @Test
    void aLossIsReportedOnceThreadsReturn() {
        LeaderElection election = election(engine(clock, task -> {
            refuseIfExhausted();
            task.run();
        }));
        LeaderElection other = cluster.member("b").redlock().election("orders", new ElectionListener() {});
        election.start();
        cluster.pass(SECOND);
        other.start();
        cluster.pass(SECOND);

        exhausted = true;
        links.forEach(link -> link.down(true));
        cluster.pass(OUTAGE);
        assertThat(refused).as("calls without a thread").isPositive();
        assertThat(told).containsExactly("gained");
        exhausted = false;
        links.forEach(link -> link.down(false));
        cluster.pass(SECOND);

        assertThat(told).containsExactly("gained", "lost");
        other.stop(CompletableFuture.completedFuture(null));
        cluster.pass(OUTAGE); // the gap in the clock samples causes a takeover wait
        assertThat(told).containsExactly("gained", "lost", "gained");
        assertThat(election.isLeader()).isTrue();
    }

    @Test
    void aRefusedTimerStillFires() {
        Scheduler scheduler = (task, delayNanos) -> {
            refuseIfExhausted();
            return clock.schedule(task, delayNanos);
        };
        Redlock engine = engine(scheduler, Runnable::run);
        LeaderElection election = election(engine);
        election.start();
        cluster.pass(SECOND);

        exhausted = true;
        cluster.pass(OUTAGE);
        assertThat(refused).as("timers that were refused").isPositive();
        exhausted = false;
        assertThat(engine.acquireAsync(engine.request("anything"))).isNotDone(); // this call retries the refused timers
        cluster.pass(OUTAGE);

        assertThat(election.isLeader()).isTrue();
        assertThat(told).containsExactly("gained", "lost", "gained");
    }

    @Test
    void aTimerThatWasRefusedCanBeCancelled() {
        List<String> fired = new ArrayList<>();
        Scheduler scheduler = new RetryingScheduler(
                (task, delayNanos) -> {
                    refuseIfExhausted();
                    return clock.schedule(task, delayNanos);
                },
                clock);

        exhausted = true;
        scheduler.schedule(() -> fired.add("cancelled"), 1).cancel();
        scheduler.schedule(() -> fired.add("kept"), 1);
        exhausted = false;
        scheduler.schedule(() -> fired.add("next"), 2);
        cluster.pass(SECOND);

        assertThat(refused).isPositive();
        assertThat(fired).containsExactly("kept", "next");
    }

    @Test
    void stopCancelsAGainedCallThatWaitsForAThread() {
        LeaderElection election = election(engine(clock, task -> {
            refuseIfExhausted();
            task.run();
        }));
        exhausted = true;
        election.start();
        cluster.pass(SECOND);
        assertThat(refused).isPositive();
        cluster.await(election.stop(CompletableFuture.completedFuture(null)));
        election.start();
        exhausted = false;
        cluster.pass(SECOND);

        assertThat(told).containsExactly("gained");
    }
}
