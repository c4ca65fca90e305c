// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import static io.camelredlock.core.internal.takeover.TwoMembers.LONGEST_HOLD;
import static io.camelredlock.core.internal.takeover.TwoMembers.ORDERS;
import static io.camelredlock.core.internal.takeover.TwoMembers.ms;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.NodeReport;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.TakeoverDelay;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.spi.Metrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How operators see a takeover wait: in the log, in {@link Redlock#takeoverDelay} and in the metrics. */
class TakeoverDelayReporterTest {

    private final List<TakeoverCause> gaveUp = new ArrayList<>();
    private final Metrics metrics = new Metrics() {
        @Override
        public void takeoverPending(TakeoverCause cause) {
            gaveUp.add(cause);
        }
    };

    private TwoMembers scene(int nodes) {
        TwoMembers scene = new TwoMembers(nodes, Duration.ofSeconds(10), metrics);
        scene.pass(1);
        TwoMembers.cut(scene.a, true); // Only b logs.
        return scene;
    }

    private static Throwable tryInVain(TwoMembers scene, String name) {
        Redlock redlock = scene.b.redlock();
        return scene.cluster.awaitFailure(
                redlock.acquireAsync(redlock.request(name).timeout(Duration.ZERO)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void logsOneLineForARestartHoweverManyLocksWait(int nodes) {
        TwoMembers scene = scene(nodes);
        try (InfoLog log = new InfoLog(TakeoverDelayReporter.class)) {
            scene.eachServer(ModelServer::forget);
            scene.pass(2_600);
            assertThat(log.lines()).as("before any lock is requested").hasSize(1);

            List<CompletableFuture<Optional<Lease>>> locks = IntStream.range(0, 20)
                    .mapToObj(i -> scene.request(scene.b, "lock-" + i))
                    .toList();
            scene.pass(25_000);

            assertThat(locks).allMatch(CompletableFuture::isDone);
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains("node-1", ": Redis restarted. New locks wait 20102 ms until earlier locks have expired.")
                    .endsWith("Members may use a ttl of up to 20 s; to shorten such waits, set maxTtl on all members.");

            scene.eachServer(ModelServer::forget);
            scene.pass(2_600);
            assertThat(log.lines()).as("after another restart").hasSize(2);
        }
    }

    @Test
    void showsTheCauseAndTheTimeLeftUntilTheWaitIsOver() {
        TwoMembers scene = scene(1);
        Redlock redlock = scene.b.redlock();
        assertThat(redlock.takeoverDelay()).isEmpty();

        scene.eachServer(ModelServer::flush);
        scene.eachServer(TwoMembers::mark);
        scene.cluster.await(redlock.inspectAsync("orders"));
        scene.pass(15_000);

        TakeoverDelay delay = redlock.takeoverDelay().orElseThrow();
        assertThat(delay.cause()).isEqualTo(TakeoverCause.FLUSH);
        assertThat(delay.everyLock()).isTrue();
        assertThat(delay.remaining()).isBetween(LONGEST_HOLD.minusMillis(15_001), LONGEST_HOLD.minusSeconds(15));
        assertThat(delay.message()).startsWith("Node node-1: Redis lost its data.");
        assertThat(redlock.nodes().get(0).doubtfulFor()).isEqualTo(delay.remaining());
        scene.cluster.pass(delay.remaining());
        assertThat(redlock.takeoverDelay()).isEmpty();
        assertThat(redlock.nodes()).allMatch(NodeReport::isWell);
    }

    @Test
    void aRestartOfAMinorityShowsOnlyOnceItsVoteIsNeeded() {
        TwoMembers scene = scene(3);
        try (InfoLog log = new InfoLog(TakeoverDelayReporter.class)) {
            scene.cluster.servers().get(0).forget();
            scene.pass(5_100);
            assertThat(scene.b.redlock().takeoverDelay()).isEmpty();
            assertThat(log.lines()).isEmpty();

            scene.b.link(1).down(true);

            assertThat(scene.b.redlock().takeoverDelay().map(TakeoverDelay::cause))
                    .contains(TakeoverCause.RESTART);
            assertThat(tryInVain(scene, "orders")).hasMessageContaining("Node node-1: Redis restarted");
            assertThat(log.lines()).hasSize(1);
        }
    }

    @Test
    void aPauseConcernsOnlySomeLocksAndLeavesTheNodeWell() {
        TwoMembers scene = scene(1);

        scene.pause(7_000);

        assertThat(scene.b.redlock().takeoverDelay().map(TakeoverDelay::everyLock))
                .contains(false);
        assertThat(scene.b.redlock().nodes()).allMatch(NodeReport::isWell);
    }

    @Test
    void advisesNoMaxTtlForALockThatWasFreed() {
        TwoMembers scene = scene(1);
        scene.acquire(scene.b, "orders").abandon();
        scene.cluster.await(scene.b.redlock().forceReleaseAsync(ORDERS));

        assertThat(tryInVain(scene, "orders"))
                .hasMessageContaining("an operator released the lock by force")
                .hasMessageNotContaining("maxTtl");
    }

    @Test
    void advisesMaxTtlAfterAPauseOnlyWhileTheWaitExceedsTheTtl() {
        TwoMembers scene = scene(1);

        scene.pause(7_000);
        assertThat(scene.b.redlock().takeoverDelay().orElseThrow().message()).contains("maxTtl");

        scene.pass(12_000);
        assertThat(scene.b.redlock().takeoverDelay().orElseThrow().message()).doesNotContain("maxTtl");
    }

    @Test
    void advisesALowerTtlIfMaxTtlAloneCannotBeLowered() {
        TwoMembers scene = new TwoMembers(1, Duration.ofSeconds(30), metrics);
        scene.pass(1);

        scene.eachServer(ModelServer::forget);

        assertThat(tryInVain(scene, "orders")).hasMessageContaining("lower ttl and maxTtl");
    }

    @Test
    void countsEachCallerThatGivesUpOnce() {
        TwoMembers scene = scene(3);
        scene.acquire(scene.b, "orders").abandon();
        scene.cluster.await(scene.b.redlock().forceReleaseAsync(ORDERS));

        assertThat(tryInVain(scene, "orders")).isInstanceOf(TakeoverPendingException.class);
        scene.eachServer(ModelServer::forget);
        assertThat(tryInVain(scene, "other")).isInstanceOf(TakeoverPendingException.class);
        Redlock b = scene.b.redlock();
        var patient = b.acquireAsync(b.request("other").timeout(Duration.ofSeconds(2)));
        scene.pass(2_100);
        assertThat(scene.cluster.awaitFailure(patient)).isInstanceOf(TakeoverPendingException.class);
        assertThat(scene.timeToAcquire("other")).isGreaterThan(ms(17_000));

        assertThat(gaveUp).containsExactly(TakeoverCause.FORCED_RELEASE, TakeoverCause.RESTART, TakeoverCause.RESTART);
    }

    @Test
    void logsAClockStepWithNodeAndSizeOnceAMinute() {
        TwoMembers scene = scene(1);
        try (InfoLog log = new InfoLog(ClockLog.class)) {
            scene.pause(7_000);
            assertThat(log.lines()).as("a pause is no step").isEmpty();

            for (int step = 0; step < 7; step++) {
                scene.stepClocks(-3_000);
                scene.pass(11_000);
            }

            assertThat(log.lines()).hasSize(2).allMatch(line -> line.contains("node node-1 moved by -299"));
        }
    }
}
