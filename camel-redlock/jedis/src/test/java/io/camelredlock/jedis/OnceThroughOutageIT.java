// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.JobRun;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A member loses Redis just as its work ends, and reaches it again only after its leases have ended. */
@Tag("slow")
final class OnceThroughOutageIT {

    private static final Duration TTL = Duration.ofSeconds(3);
    private static final Schedule DAILY = Schedule.withFixedDelay(Duration.ofDays(1));

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(1);

    @RegisterExtension
    final Engines engines = new Engines();

    @Test
    void finishedWorkStaysFinishedUnlessSomebodyHasClearedIt(RedisNodes nodes) throws Exception {
        Redlock other = engines.connected(nodes, TTL);
        try (FaultProxy link = nodes.get(0).newProxy()) {
            Redlock worker = engines.connected(link.address(), Engines.ttl(TTL));
            Once.Claim cleared = new Once(worker, "cleared").begin("7").orElseThrow();
            Once.Claim kept = new Once(worker, "kept").begin("7").orElseThrow();
            ScheduledJob job = new ScheduledJob(worker, "report", DAILY);
            JobRun run = job.begin(Instant.now(), job.request(), true).join().orElseThrow();

            link.refuse();
            link.reset();
            CompletableFuture<Void> tick = run.succeed().toCompletableFuture();
            CompletableFuture<Boolean> isWritten = CompletableFuture.supplyAsync(cleared::finish);
            assertThat(List.of(kept.finish(), isWritten.join())).containsOnly(false);
            assertThat(tick).succeedsWithin(PATIENCE);
            Engines.await()
                    .until(() -> Stream.of(cleared.lease(), kept.lease(), run.lease())
                            .noneMatch(Lease::isValid));
            new Once(other, "cleared").clear();
            awaitThatNodeTakesCopiesAgain(nodes, other);
            link.heal();

            Engines.await().until(() -> new Once(other, "kept").isDone("7"));
            ScheduledJob ofOther = new ScheduledJob(other, "report", DAILY);
            Engines.await()
                    .until(() -> other.marks("oncePerTick", Duration.ofDays(8))
                            .read("report")
                            .isPresent());
            assertThat(ofOther.begin(run.tick(), ofOther.request(), true).join())
                    .isEmpty();
            assertThat(new Once(worker, "cleared").begin("7")).isPresent();
        }
    }

    /** For the longest ttl after a clear, the node itself ignores late marks. A forgotten key lasts just as long. */
    private static void awaitThatNodeTakesCopiesAgain(RedisNodes nodes, Redlock engine) {
        new Once(engine, "hourglass").forget("sand");
        assertThat(nodes.get(0).keys("*hourglass*sand")).isNotEmpty();
        Engines.await().until(() -> nodes.get(0).keys("*hourglass*sand").isEmpty());
    }
}
