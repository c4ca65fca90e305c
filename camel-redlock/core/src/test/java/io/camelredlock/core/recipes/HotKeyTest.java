// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * How long a busy lock stands idle between two holders, in virtual time. A release and an acquire take two round trips.
 */
@Tag("thorough")
class HotKeyTest {

    private static final String NAME = "account";
    private static final int HOLDS = 200;

    @ParameterizedTest(name = "{0} nodes, {1} members with {2} callers, permit: {3}")
    @CsvSource({
        "1,1,16,false",
        "3,1,16,false",
        "1,2,8,false",
        "3,2,8,false",
        "1,1,2,false",
        "3,2,1,false",
        "1,1,16,true",
        "3,2,8,true"
    })
    void theNextHolderFollowsWithinThreeRoundTrips(int nodes, int members, int callers, boolean isPermit) {
        for (double tripMillis : List.of(0.5, 4.0, 40.0)) {
            for (double workMillis : List.of(0.1, 1.0, 50.0)) {
                Contest contest = new Contest(nodes, workMillis);
                for (int member = 0; member < members; member++) {
                    contest.join("member-" + member, tripMillis, callers, isPermit);
                }

                assertThat(contest.meanIdleMillis(HOLDS) / tripMillis)
                        .as("idle round trips of %s ms, with work of %s ms", tripMillis, workMillis)
                        .isLessThan(3);
            }
        }
    }

    @Test
    void twoCallersKeepPassingTheKey() {
        Contest contest = new Contest(1, 0.1);
        contest.join("member", 0.5, 2, false);

        assertThat(contest.meanIdleMillis(HOLDS)).isLessThan(0.25);
    }

    @ParameterizedTest
    @CsvSource({"1,40,50", "3,40,50", "1,10,15", "3,10,15", "1,2,3", "3,2,3", "1,2,2"})
    void workShorterThanARoundTripIsShared(int nodes, double nearMillis, double farMillis) {
        Contest contest = new Contest(nodes, 1);
        contest.join("near", nearMillis, 8, false);
        contest.join("far", farMillis, 8, false);

        contest.meanIdleMillis(HOLDS);

        assertThat(Collections.frequency(contest.holders, "far")).isBetween(HOLDS / 3, 2 * HOLDS / 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aLineWhoseSubscriptionBreaksPolls(int nodes) {
        Contest contest = new Contest(nodes, 1);
        Member member = contest.join("a", 4, 4, false);
        contest.meanIdleMillis(10);

        member.links().forEach(link -> link.unwatch(Resource.lock(NAME)));

        RedlockOptions options = member.redlock().options();
        assertThat(contest.meanIdleMillis(20)).isLessThan((double)
                options.retryDelay().plus(options.retryJitter()).toMillis());
    }

    @Test
    void theNextInLineDoesNotPollThroughALongHold() {
        Contest contest = new Contest(1, 3_000);
        contest.join("a", 4, 3, false);

        assertThat(contest.meanIdleMillis(10)).isLessThan(3 * 4);
        assertThat(contest.cluster.servers().get(0).count(Verb.ACQUIRE)).isLessThanOrEqualTo(4 * 10);
    }

    /** Callers that ask again as soon as they have released. */
    private static final class Contest {

        private final Random random = new Random(1);
        private final List<String> holders = new ArrayList<>();
        private final ModelCluster cluster;
        private final double workMillis;
        private long freeSince;
        private long idleNanos;

        Contest(int nodes, double workMillis) {
            this.cluster = new ModelCluster(nodes);
            this.workMillis = workMillis;
            this.freeSince = cluster.time().nanos();
        }

        Member join(String id, double tripMillis, int callers, boolean isPermit) {
            Member member = cluster.member(id, RedlockOptions.builder());
            member.links().forEach(link -> link.delay(() -> nanosNear(tripMillis / 2)));
            Redlock redlock = member.redlock();
            LeaseRequest request = redlock.request(NAME).autoExtend(true);
            Permits permits = new Permits(redlock, 1);
            for (int caller = 0; caller < callers; caller++) {
                call(id, () -> isPermit ? permits.acquireAsync(request, Runnable::run) : redlock.acquireAsync(request));
            }
            return member;
        }

        /** Runs for so many further holds. */
        double meanIdleMillis(int holds) {
            holders.clear();
            idleNanos = 0;
            for (int millis = 0; holders.size() < holds && millis < 300_000; millis++) {
                cluster.pass(Duration.ofMillis(1));
            }
            assertThat(holders).hasSizeGreaterThanOrEqualTo(holds);
            return idleNanos / 1e6 / holders.size();
        }

        @SuppressWarnings("FutureReturnValueIgnored") // The holds of a caller that fails are missing.
        private void call(String id, Supplier<CompletableFuture<Optional<Lease>>> acquire) {
            acquire.get().thenApply(Optional::orElseThrow).thenAccept(lease -> {
                holders.add(id);
                idleNanos += cluster.time().nanos() - freeSince;
                long work = nanosNear(workMillis);
                freeSince = cluster.time().nanos() + work;
                cluster.time().schedule(() -> lease.releaseAsync().thenRun(() -> call(id, acquire)), work);
            });
        }

        private long nanosNear(double millis) {
            return (long) (millis * 1e6 * random.nextDouble(0.95, 1.05));
        }
    }
}
