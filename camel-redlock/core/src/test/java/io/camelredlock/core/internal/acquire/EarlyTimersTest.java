// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Loss;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Every timer fires 20 ms early, yet nothing may end early. */
class EarlyTimersTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final long EARLY = 20_000_000;

    private final ModelCluster cluster = new ModelCluster(3);
    private final Member other = cluster.member("b");
    private final ClientClock clock = new ClientClock(cluster.time(), 1);
    private final List<ModelNode> links = new ArrayList<>();
    private final List<Loss> lost = new ArrayList<>();
    private Redlock redlock = other.redlock();
    private int early;

    @BeforeEach
    void connect() {
        cluster.servers().forEach(server -> links.add(new ModelNode(cluster.time(), clock, server)));
        links.forEach(link -> link.checkEvery(SECOND));
        Scheduler hasty = (task, delayNanos) -> {
            early += delayNanos > EARLY ? 1 : 0;
            return clock.schedule(task, delayNanos > EARLY ? delayNanos - EARLY : delayNanos);
        };
        redlock = new Redlock(
                links,
                RedlockOptions.builder()
                        .ttl(Duration.ofSeconds(3))
                        .memberId("a")
                        .build(),
                new Environment(clock, hasty, Runnable::run, new Random(3), () -> {}));
        cluster.pass(Duration.ofSeconds(10));
    }

    @Test
    void aWaiterUsesItsWholeTimeout() {
        cluster.await(
                other.redlock().acquireAsync(other.redlock().request("orders").autoExtend(true)));

        CompletableFuture<Optional<Lease>> acquiring =
                redlock.acquireAsync(redlock.request("orders").timeout(SECOND.multipliedBy(5)));
        cluster.pass(SECOND.multipliedBy(5).minusMillis(1));
        assertThat(acquiring).isNotDone();
        cluster.pass(SECOND);

        assertThat(acquiring).isCompletedWithValue(Optional.empty());
        assertThat(early).isPositive();
    }

    /** An outage in which the lease lasts until the margin, and a little longer. */
    @Test
    void aLeaderStepsDownAtTheMarginAndNotBefore() {
        LeaderElection election = redlock.election("orders", new ElectionListener() {
            @Override
            public void lost(LeaderElection now, Loss loss) {
                lost.add(loss);
            }
        });
        election.start();
        cluster.pass(SECOND.multipliedBy(10));
        assertThat(lost).isEmpty();

        links.forEach(link -> link.down(true));
        cluster.pass(election.remaining().minusMillis(1));
        assertThat(lost).isEmpty();
        assertThat(election.isLeader()).isTrue();
        cluster.pass(Duration.ofMillis(2));

        assertThat(lost).hasSize(1);
        assertThat(early).isPositive();
    }

    @Test
    void aMemberIsListedUntilItsTimeIsOver() {
        redlock.membership().join();
        other.redlock().membership().join();
        cluster.pass(SECOND.multipliedBy(5));
        assertThat(redlock.membership().members()).hasSize(2);

        other.links().forEach(link -> link.down(true)); // it dies
        cluster.pass(SECOND.multipliedBy(5));
        assertThat(redlock.membership().members()).hasSize(2);
        cluster.pass(SECOND.multipliedBy(5));

        assertThat(redlock.membership().members()).hasSize(1);
        assertThat(early).isPositive();
    }
}
