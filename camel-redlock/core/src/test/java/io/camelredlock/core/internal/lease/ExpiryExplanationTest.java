// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Loss;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.spi.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The loss of an expired lock or leadership tells a paused JVM from a slow or absent Redis. */
class ExpiryExplanationTest {

    private static final Duration LONG = Duration.ofSeconds(12);

    private final ModelCluster cluster = new ModelCluster(3);
    private final ClientClock clock = new ClientClock(cluster.time(), 1);
    private final List<ModelNode> links = cluster.servers().stream()
            .map(server -> new ModelNode(cluster.time(), clock, server))
            .toList();
    private final Redlock redlock = new Redlock(
            links,
            RedlockOptions.builder().build(),
            new Environment(clock, clock, Runnable::run, new Random(1), () -> {}));
    private final List<Loss> losses = new ArrayList<>();

    @Test
    void aPausedJvmShowsALongGapAndNodesThatAgreed() {
        holdAndLead();

        clock.pause(LONG);
        cluster.pass(LONG.plusMillis(1));

        assertThat(losses)
                .hasSize(2)
                .allSatisfy(loss -> assertThat(loss.toString())
                        .startsWith("EXPIRED")
                        .containsPattern("last tried 1[2-4]\\d{3} ms ago")
                        .contains("this JVM was probably paused", "node-1 agreed; node-2 agreed; node-3 agreed"));
    }

    @Test
    void aSlowOrAbsentRedisShowsARecentTryAndEachNodesAnswer() {
        holdAndLead();

        links.get(0).down(true);
        links.get(1).freeze();
        cluster.pass(LONG);

        assertThat(losses)
                .hasSize(2)
                .allSatisfy(loss -> assertThat(loss.toString())
                        .startsWith("EXPIRED")
                        .containsPattern("last tried 1?\\d{1,3} ms ago")
                        .containsPattern("node-1: .+; node-2: .*answer.*; node-3 agreed")
                        .doesNotContain("paused"));
    }

    @Test
    void aLeaseThatNobodyExtendsBlamesNeither() {
        Lease lease = cluster.await(
                        redlock.acquireAsync(redlock.request("stock").autoExtend(false)), LONG.multipliedBy(9))
                .orElseThrow();

        cluster.pass(LONG);

        assertThat(lease.loss().orElseThrow().detail())
                .contains("has not tried to extend the lease")
                .doesNotContain("paused");
    }

    private void holdAndLead() {
        links.forEach(link -> link.checkEvery(Duration.ofSeconds(1)));
        redlock.election("orders", new ElectionListener() {
                    @Override
                    public void lost(LeaderElection election, Loss loss) {
                        losses.add(loss);
                    }
                })
                .start();
        cluster.await(redlock.acquireAsync(redlock.request("stock").autoExtend(true)), LONG.multipliedBy(9))
                .orElseThrow()
                .addListener((lease, loss) -> losses.add(loss));
        cluster.pass(Duration.ofSeconds(6));
    }
}
