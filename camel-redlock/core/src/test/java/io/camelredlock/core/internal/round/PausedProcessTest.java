// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Release;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.spi.Environment;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The member's own process pauses while a round is under way. */
class PausedProcessTest {

    private static final RedlockOptions OPTIONS =
            RedlockOptions.builder().takeover(Takeover.GUARDED).build();
    private static final Duration PAUSE = OPTIONS.nodeTimeout().multipliedBy(4);

    private final ModelCluster cluster = new ModelCluster(1);
    private final ClientClock process = new ClientClock(cluster.time(), 1);
    private final ModelNode link =
            new ModelNode(cluster.time(), process, cluster.servers().get(0));
    private final Redlock redlock = new Redlock(
            List.of(link), OPTIONS, new Environment(process, process, Runnable::run, new Random(1), () -> {}));

    private Lease acquire() {
        return cluster.await(redlock.acquireAsync(redlock.request("orders"))).orElseThrow();
    }

    @Test
    void countsAReplyThatIsReadJustAfterTheLateTimer() {
        Lease lease = acquire();
        link.delay(PAUSE.plusMillis(2).dividedBy(2));

        CompletableFuture<Release> release = lease.releaseAsync().toCompletableFuture();
        process.pause(PAUSE);
        cluster.pass(PAUSE.minusMillis(1));
        assertThat(release).as("during the pause").isNotDone();

        assertThat(cluster.await(release)).isEqualTo(Release.RELEASED);
    }

    @Test
    void namesThePauseIfTheNodeStaysSilent() {
        Lease lease = acquire();
        link.freeze();

        CompletableFuture<Release> release = lease.releaseAsync().toCompletableFuture();
        process.pause(PAUSE);
        cluster.pass(PAUSE.plus(OPTIONS.nodeTimeout()).plusMillis(1));

        assertThat(release).isDone();
        assertThat(cluster.awaitFailure(release))
                .isInstanceOf(QuorumUnreachableException.class)
                .hasMessageContaining("this process was frozen or overloaded for")
                .hasMessageNotContaining("paused");
    }

    @Test
    void waitsNoLongerThanTheNodeTimeoutWithoutAPause() {
        Lease lease = acquire();
        link.freeze();

        CompletableFuture<Release> release = lease.releaseAsync().toCompletableFuture();
        cluster.pass(OPTIONS.nodeTimeout().plusMillis(1));

        assertThat(release).isDone();
        assertThat(cluster.awaitFailure(release))
                .hasMessageContaining("no answer")
                .hasMessageNotContaining("frozen");
    }
}
