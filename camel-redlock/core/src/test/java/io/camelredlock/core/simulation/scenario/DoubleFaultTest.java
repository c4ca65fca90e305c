// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.simulation.MutedLog;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Directed schedules with two faults in a row, at ttls from the shortest to the longest that may mix. */
@ExtendWith(MutedLog.class)
class DoubleFaultTest {

    private static final Resource LOCK = Resource.lock("lock");
    private static final long HOUR = 3_600_000;

    private static void atEveryTtl(Consumer<TakeoverScene> schedule) {
        for (long ttl = 5_000; ttl <= 20_000; ttl += 2_500) {
            schedule.accept(new TakeoverScene(ttl));
        }
    }

    @Test
    void secondFlushRestartsTheWait() {
        atEveryTtl(scene -> {
            Lease lease = scene.hold();
            ModelServer flushed = scene.server(1);
            flushed.flush();
            scene.waiter().link(1).check();
            scene.pass(1);
            scene.waiter().link(1).down(true);
            scene.pass(15_000);
            assertThat(flushed.heals()).isPositive();
            scene.holder().link(0).down(true);
            scene.pass(scene.ttlMillis() / 5);
            scene.extend(lease);
            scene.cut(scene.holder(), true);
            flushed.flush();
            scene.mark(flushed);
            scene.waiter().link(1).down(false);

            scene.assertOutwaits(lease);
        });
    }

    /**
     * Node 1 loses its data after its grant. Node 0 grants first and node 2 last, so they become clean at different
     * times.
     */
    @Test
    void shortenedWaitCountsNoUncleanNode() {
        atEveryTtl(scene -> {
            scene.holder().link(0).down(true);
            Lease lease = scene.hold();
            long late = scene.waiter().redlock().options().nodeTimeout().toMillis() * 99 / 100;
            scene.waiter().link(1).delay(once(40));
            scene.waiter().link(2).delay(once(late));
            CompletableFuture<Optional<Lease>> next = scene.ask(scene.waiter(), "lock");
            scene.pass(10);
            scene.server(0).delete(LOCK);
            scene.holder().link(0).down(false);
            lease.extendAsync(Duration.ofMillis(scene.ttlMillis()));
            scene.pass(15);
            scene.holder().link(1).down(true);
            scene.server(1).forget();
            scene.mark(scene.server(1));
            scene.pass(late - 45);
            lease.extendAsync(Duration.ofMillis(scene.ttlMillis()));
            scene.pass(10);
            scene.cut(scene.holder(), true);
            scene.server(2).forget();

            scene.assertOutwaits(lease, next);
        });
    }

    private static LongSupplier once(long millis) {
        long[] next = {millis * 1_000_000};
        return () -> {
            long nanos = next[0];
            next[0] = 100_000;
            return nanos;
        };
    }

    @Test
    void clockStepDoesNotAgeANewMarker() {
        atEveryTtl(scene -> {
            Lease lease = scene.hold();
            scene.cut(scene.holder(), true);
            scene.cut(scene.waiter(), true);
            scene.servers().forEach(ModelServer::forget);
            scene.servers().forEach(scene::mark);
            scene.step(HOUR);
            scene.pass(100);
            scene.cut(scene.waiter(), false);

            scene.assertOutwaits(lease);
        });
    }

    @Test
    void stepBackAndForwardWithinAGapIsOutwaited() {
        stepBackAndForwardWithinAGap(scene -> {});
    }

    @Test
    void markerThatWasWrittenWithinAGapHasNoAge() {
        stepBackAndForwardWithinAGap(scene -> {
            scene.servers().forEach(ModelServer::flush);
            scene.servers().forEach(scene::mark);
        });
    }

    private static void stepBackAndForwardWithinAGap(Consumer<TakeoverScene> betweenTheSteps) {
        atEveryTtl(scene -> {
            scene.cut(scene.waiter(), true);
            scene.step(-60_000);
            Lease lease = scene.hold();
            scene.pass(scene.ttlMillis() / 2);
            scene.cut(scene.holder(), true);
            betweenTheSteps.accept(scene);
            scene.step(60_000);
            scene.cut(scene.waiter(), false);

            scene.assertOutwaits(lease);
        });
    }

    @Test
    void stepThatExpiresTheMetaHashIsOutwaited() {
        atEveryTtl(scene -> {
            Lease lease = scene.hold();
            scene.cut(scene.holder(), true);
            scene.step(8 * 24 * HOUR);
            assertThat(scene.server(0).lastHolder(LOCK)).isEmpty();

            scene.assertOutwaits(lease);
        });
    }

    @Test
    void failedAttemptDoesNotHideAnUnreleasedGrant() {
        atEveryTtl(scene -> {
            Lease lease = scene.hold();
            scene.cut(scene.holder(), true);
            scene.step(HOUR);
            scene.giveUpOnce();

            scene.assertOutwaits(lease);
        });
    }
}
