// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Node;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member that cannot tell whether the last holder has released assumes that it has not (S-T4). */
class UnknownEndTest {

    private final ModelCluster cluster = new ModelCluster(1);
    private final ModelServer server = cluster.servers().get(0);
    private final Member holder = cluster.member("a");
    private final Member doubter = memberInDoubt();

    private Member memberInDoubt() {
        ClientClock clock = new ClientClock(cluster.time(), 1);
        ModelNode link = new ModelNode(cluster.time(), clock, server);
        link.checkEvery(Duration.ofMillis(750));
        Node node = new RewritingNode(
                link, shown -> new Evidence(shown.incarnation(), shown.clock(), shown.vanished(), shown.neverClean()));
        RedlockOptions options = RedlockOptions.builder()
                .ttl(Duration.ofSeconds(3))
                .takeover(Takeover.GUARDED)
                .build();
        Environment environment = new Environment(clock, clock, Runnable::run, new Random(1), () -> {});
        return new Member(List.of(link), new Redlock(List.of(node), options, environment));
    }

    @BeforeEach
    void watchTheServer() {
        cluster.pass(Duration.ofSeconds(5));
    }

    private void assertWaitsFor(Lease first) {
        assertThat(server.isHeld(Resource.lock("orders"))).isFalse();
        assertThat(first.isValid()).isTrue();
        assertThat(cluster.await(
                        doubter.redlock().acquireAsync(doubter.redlock().request("orders")), Duration.ofSeconds(4)))
                .isPresent();
        assertThat(first.isValid()).isFalse();
    }

    @Test
    void aSteadyClockCostsNoWait() {
        Redlock engine = doubter.redlock();

        assertThat(cluster.await(engine.acquireAsync(engine.request("orders")), Duration.ofMillis(20)))
                .isPresent();
    }

    @Test
    void waitsAfterAClockStep() {
        Lease first = cluster.tryAcquire(holder, "orders").orElseThrow();

        server.stepClock(Duration.ofHours(1));

        assertWaitsFor(first);
    }

    @Test
    void waitsAfterAGap() {
        doubter.link(0).down(true);
        server.stepClock(Duration.ofMinutes(-1));
        cluster.pass(Duration.ofSeconds(2));
        Lease first = cluster.tryAcquire(holder, "orders").orElseThrow();

        server.stepClock(Duration.ofMinutes(1));
        doubter.link(0).down(false);

        assertWaitsFor(first);
    }

    @Test
    void aSlowReplyDoesNotFailASingleAttempt() {
        doubter.link(0).delay(Duration.ofMillis(20));

        assertThat(cluster.tryAcquire(doubter, "orders")).isPresent();
    }
}
