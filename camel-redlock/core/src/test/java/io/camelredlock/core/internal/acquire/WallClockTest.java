// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelServer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Without a boot clock, a step of the wall clock must not shorten a takeover wait (S-L1, S-T5). */
class WallClockTest {

    private static final Duration TTL = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final ModelCluster cluster = new ModelCluster(3);

    private CompletableFuture<Optional<Lease>> contend(Member member, Duration timeout) {
        return member.redlock()
                .acquireAsync(
                        member.redlock().request("orders").autoExtend(true).timeout(timeout));
    }

    @ParameterizedTest
    @CsvSource({
        "GUARDED, 100, 2",
        "GUARDED, 1500, 2",
        "GUARDED, 100, 5",
        "GUARDED, 1500, 5",
        "GUARDED, 2900, 5",
        "STRICT, 100, 2",
        "STRICT, 100, 5",
        "STRICT, 1500, 5"
    })
    void aStepForwardEndsNoWaitForAHolderThatIsCutOff(Takeover takeover, long stepAfterMillis, long stepSeconds) {
        OwnClocks clocks = new OwnClocks(cluster, takeover, TTL);
        Member holder = cluster.member("a");
        cluster.pass(Duration.ofSeconds(10));
        Lease held = cluster.await(contend(holder, TIMEOUT)).orElseThrow();
        cluster.await(held.extendAsync(TTL));
        holder.links().forEach(link -> link.down(true));
        cluster.servers().forEach(ModelServer::flush);

        CompletableFuture<Optional<Lease>> next = contend(clocks.member(), TIMEOUT);
        cluster.pass(Duration.ofMillis(stepAfterMillis));
        assertThat(held.isValid()).as("when the clock steps").isTrue();
        clocks.stepWallClock(Duration.ofSeconds(stepSeconds)); // 5 s seem to end its own grants, too

        while (held.isValid()) {
            assertThat(next).as("with %s left to the other", held.remaining()).isNotDone();
            cluster.pass(Duration.ofMillis(1));
        }
        assertThat(cluster.await(next, TIMEOUT).orElseThrow().isValid()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"GUARDED", "STRICT"})
    void aStepThatTheNodesMakeAsWellIsNoticed(Takeover takeover) {
        OwnClocks clocks = new OwnClocks(cluster, takeover, TTL);
        Member holder = cluster.member("a");
        cluster.pass(Duration.ofSeconds(10));
        Lease held = cluster.await(contend(holder, TIMEOUT)).orElseThrow();
        holder.links().forEach(link -> link.down(true));
        cluster.pass(Duration.ofMillis(1_900));

        Duration step = Duration.ofMillis(1_200);
        cluster.servers().forEach(server -> server.stepClock(step)); // expires the keys
        clocks.stepWallClock(step);

        assertThat(held.isValid()).isTrue();
        assertThat(cluster.awaitFailure(contend(clocks.member(), Duration.ZERO)))
                .isInstanceOf(TakeoverPendingException.class);
    }
}
