// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import static io.camelredlock.core.internal.takeover.TakeoverScene.ORDERS;
import static io.camelredlock.core.internal.takeover.TakeoverScene.cut;
import static io.camelredlock.core.internal.takeover.TakeoverScene.mark;
import static io.camelredlock.core.internal.takeover.TakeoverScene.ms;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Metrics;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Schedules in which a wait that is too short, or counts the wrong node, gives two holders (S-T). */
class DoubleFaultTest {

    private static final Duration LONG_TTL = Duration.ofSeconds(20);

    /** Awaits the successor's lease, and checks that the first one was valid when the successor asked and is not any more. */
    private static void assertOneHolder(TakeoverScene scene, Lease first, CompletableFuture<Optional<Lease>> next) {
        assertThat(first.isValid()).as("the first lease, before the wait").isTrue();
        assertThat(scene.cluster.await(next, ms(90_000))).isPresent();
        assertThat(first.isValid()).as("the first lease, after the wait").isFalse();
    }

    @ParameterizedTest
    @ValueSource(longs = {6_500, 9_000, 3_600_000})
    void waitsForAHolderWhoseKeyAClockStepExpired(long step) {
        TakeoverScene scene = new TakeoverScene(3);
        Lease first = scene.holdAndCutOff();
        scene.pass(4_000);

        scene.stepClocks(step);

        assertThat(scene.cluster.holders("orders")).isZero();
        assertOneHolder(scene, first, scene.request(scene.b, "orders"));
    }

    @Test
    void aClockStepDoesNotMakeAnEmptyServerLookOld() {
        TakeoverScene scene = new TakeoverScene(3);
        Lease first = scene.holdAndCutOff();

        scene.eachServer(ModelServer::forget);
        scene.eachServer(TakeoverScene::mark);
        scene.stepClocks(3_600_000);

        assertOneHolder(scene, first, scene.request(scene.b, "orders"));
    }

    @Test
    void waitsAfterAClockWentBackAndForwardUnseen() {
        TakeoverScene scene = new TakeoverScene(3);
        scene.pass(100);
        cut(scene.b, true);
        scene.stepClocks(-60_000);
        Lease first = scene.acquire(scene.a, "orders");
        scene.pass(15_000);
        cut(scene.a, true);

        scene.stepClocks(60_000);
        cut(scene.b, false);

        assertThat(scene.cluster.holders("orders")).isZero();
        assertOneHolder(scene, first, scene.request(scene.b, "orders"));
    }

    @Test
    void countsTheAgeOfDataFromTheSecondOfTwoFlushes() {
        TakeoverScene scene = new TakeoverScene(3, LONG_TTL, Metrics.NONE);
        ModelCluster cluster = scene.cluster;
        ModelServer flushed = cluster.servers().get(1);
        Lease first = scene.acquire(scene.a, "orders");
        scene.pass(1_200);
        flushed.flush();
        cluster.await(scene.b.redlock().inspectAsync("orders")); // b sees data without a marker
        scene.pass(1);
        scene.b.link(1).down(true);
        cluster.await(first.extendAsync(LONG_TTL)); // a heals the flushed node
        scene.pass(100);
        scene.a.link(0).down(true);
        scene.pass(4_000);
        cluster.await(first.extendAsync(LONG_TTL)); // and now relies on it
        cut(scene.a, true);

        flushed.flush();
        mark(flushed);
        scene.b.link(1).down(false);
        cluster.await(scene.b.redlock().inspectAsync("orders"));

        assertOneHolder(scene, first, scene.request(scene.b, "orders"));
    }

    @Test
    void aShortenedWaitDoesNotCountANodeThatLostItsDataLater() {
        TakeoverScene scene = new TakeoverScene(3, LONG_TTL, Metrics.NONE);
        List<ModelServer> servers = scene.cluster.servers();
        scene.a.link(0).down(true);
        Lease first = scene.acquire(scene.a, "orders");
        scene.pass(1_200);
        scene.b.link(1).delay(once(40));
        scene.b.link(2).delay(once(495)); // just within the node timeout
        CompletableFuture<Optional<Lease>> next = scene.request(scene.b, "orders");

        scene.pass(10); // b has node 0, loses it unnoticed, and a heals it
        servers.get(0).delete(ORDERS);
        scene.a.link(0).down(false);
        CompletableFuture<?> healing = first.extendAsync(LONG_TTL).toCompletableFuture();
        scene.pass(15); // node 1 restarts before b's request arrives
        scene.a.link(1).down(true);
        servers.get(1).forget();
        mark(servers.get(1));
        scene.pass(450); // a extends on nodes 0 and 2, and node 2 restarts before b's request arrives
        CompletableFuture<?> extension = first.extendAsync(LONG_TTL).toCompletableFuture();
        scene.pass(10);
        cut(scene.a, true);
        servers.get(2).forget();

        assertThat(healing).isCompleted();
        assertThat(extension).isCompleted();
        assertOneHolder(scene, first, next);
    }

    /** Delays the next message, and none after it. */
    private static LongSupplier once(long millis) {
        List<Long> delays = new ArrayList<>(List.of(ms(millis).toNanos()));
        return () -> delays.isEmpty() ? 100_000 : delays.remove(0);
    }
}
