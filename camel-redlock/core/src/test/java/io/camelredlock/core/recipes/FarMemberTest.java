// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ModelCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two members with eight busy callers each, in virtual time. Zero permits stand for a plain lock. */
@Tag("thorough")
class FarMemberTest {

    private static final Duration EACH_WAY = Duration.ofNanos(200_000);
    private static final int HOLDS = 200;

    private final Random random = new Random(1);

    /** {@code busyPercent} is the part of the time in which the permits were in use. */
    private record Shares(int near, int far, int refused, int busyPercent) {}

    @ParameterizedTest
    @CsvSource({
        "1,5,2,100", "1,5,10,100", "3,5,2,100", "3,5,10,100", "1,5,2,20", "3,5,10,20",
        "1,0,2,100", "1,0,10,100", "3,0,2,100", "3,0,10,100", "1,0,2,20", "3,0,10,20"
    })
    void aFarMemberGetsAQuarter(int nodes, int permits, int furtherMillis, int workMillis) {
        Shares shares = run(nodes, permits, furtherMillis, workMillis);

        assertThat(Math.min(shares.near(), shares.far())).isGreaterThan((shares.near() + shares.far()) / 4);
        assertThat(shares.refused()).isZero();
    }

    /** The far member gets about a seventh of what the near one gets, and a twentieth if the near one never yields. */
    @ParameterizedTest
    @CsvSource({"1,5", "3,5", "1,0", "3,0"})
    void shortWorkStillLetsAFarMemberIn(int nodes, int permits) {
        Shares shares = run(nodes, permits, 10, 5);

        assertThat(shares.far()).isGreaterThan(shares.near() / 12);
    }

    @ParameterizedTest
    @CsvSource({"1,0,1,45", "3,0,1,45", "1,0,5,78", "3,0,5,78", "1,0,100,95", "3,0,100,95", "1,5,5,78", "3,5,100,95"})
    void equallyNearMembersLoseLittleTime(int nodes, int permits, int workMillis, int leastBusyPercent) {
        assertThat(run(nodes, permits, 0, workMillis).busyPercent()).isGreaterThanOrEqualTo(leastBusyPercent);
    }

    private Shares run(int nodes, int permits, int furtherMillis, int workMillis) {
        ModelCluster cluster = new ModelCluster(nodes);
        Duration work = Duration.ofMillis(workMillis);
        Duration further = Duration.ofMillis(furtherMillis).dividedBy(2);
        Callers near = new Callers(cluster, "near", permits, EACH_WAY, work);
        Callers far = new Callers(cluster, "far", permits, EACH_WAY.plus(further), work);
        for (int caller = 0; caller < 8; caller++) {
            near.call();
            far.call();
        }
        cluster.pass(work.multipliedBy(HOLDS));
        int busyPercent = 100 * (near.served + far.served) / (Math.max(1, permits) * HOLDS);
        return new Shares(near.served, far.served, near.refused + far.refused, busyPercent);
    }

    private final class Callers {
        private final ModelCluster cluster;
        private final long workNanos;
        private final Supplier<CompletableFuture<Optional<Lease>>> acquire;
        private int served;
        private int refused;

        Callers(ModelCluster cluster, String id, int permits, Duration eachWay, Duration meanWork) {
            this.cluster = cluster;
            this.workNanos = meanWork.toNanos();
            ModelCluster.Member member = cluster.member(id, RedlockOptions.builder());
            member.links().forEach(link -> link.delay(eachWay));
            Redlock redlock = member.redlock();
            LeaseRequest request = redlock.request("partner").autoExtend(true);
            Permits shared = new Permits(redlock, Math.max(1, permits));
            acquire = () -> permits == 0 ? redlock.acquireAsync(request) : shared.acquireAsync(request, Runnable::run);
        }

        @SuppressWarnings("FutureReturnValueIgnored") // a failure counts as a refusal
        void call() {
            acquire.get().whenComplete((lease, failure) -> {
                if (failure != null || lease.isEmpty()) {
                    refused++;
                    return;
                }
                served++;
                long work = workNanos * 3 / 4 + random.nextLong(workNanos / 2);
                cluster.time().schedule(() -> lease.get().releaseAsync().thenRun(this::call), work);
            });
        }
    }
}
