// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.election;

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
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The leader's process pauses beyond the step-down margin, and the answer to an extension is the first thing that it
 * handles then.
 */
class StepDownMarginTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final long MILLI = 1_000_000;

    private final ModelCluster cluster = new ModelCluster(3);
    private final ClientClock clock = new ClientClock(cluster.time(), 1);
    private final List<String> told = new ArrayList<>();
    private final LeaderElection election = engine().election("orders", new ElectionListener() {
        @Override
        public void gained(LeaderElection now) {
            told.add("gained");
        }

        @Override
        public void lost(LeaderElection now, Loss loss) {
            told.add("lost " + loss.reason());
        }
    });

    private Redlock engine() {
        List<ModelNode> links = cluster.servers().stream()
                .map(server -> new ModelNode(cluster.time(), clock, server))
                .toList();
        links.forEach(link -> {
            link.delay(() -> MILLI);
            link.checkEvery(SECOND);
        });
        RedlockOptions options =
                RedlockOptions.builder().ttl(SECOND.multipliedBy(3)).build();
        return new Redlock(links, options, new Environment(clock, clock, Runnable::run, new Random(1), () -> {}));
    }

    @BeforeEach
    void lead() {
        election.start();
        cluster.pass(SECOND.multipliedBy(10));
        assertThat(told).containsExactly("gained");
    }

    /** Pauses with the answers to an extension on their way, until the margin has passed and the lease has not. */
    private void pauseBeyondTheMargin() {
        long before = extensions();
        while (extensions() == before) {
            cluster.pass(Duration.ofNanos(MILLI / 10));
        }
        Duration pause = election.remaining().plusMillis(10);
        clock.pause(pause);
        cluster.pass(pause.minusMillis(1));
    }

    private long extensions() {
        return cluster.servers().get(0).count(Verb.EXTEND);
    }

    @Test
    void endsTheTermForGoodAndCompetesAgain() {
        long token = election.fencingToken().orElseThrow();
        pauseBeyondTheMargin();

        cluster.pass(Duration.ofMillis(2));

        assertThat(told).containsExactly("gained", "lost EXPIRED");
        assertThat(election.isLeader()).isFalse();
        cluster.pass(SECOND.multipliedBy(10));
        assertThat(told).containsExactly("gained", "lost EXPIRED", "gained");
        assertThat(election.fencingToken().orElseThrow()).isGreaterThan(token);
    }

    @Test
    void whileWorkDrainsTheMarginDoesNotMatter() {
        CompletableFuture<Void> drained = new CompletableFuture<>();
        long token = election.fencingToken().orElseThrow();
        CompletableFuture<Void> stopped = election.stop(drained).toCompletableFuture();
        long before = extensions();
        while (extensions() == before) {
            cluster.pass(Duration.ofNanos(MILLI / 10));
        }
        Duration pause = SECOND.multipliedBy(2);
        clock.pause(pause);
        cluster.pass(pause.plusMillis(2));

        assertThat(election.heldFencingToken()).hasValue(token);
        assertThat(stopped).isNotDone();
        drained.complete(null);
        cluster.await(stopped);
        assertThat(told).containsExactly("gained");
    }
}
