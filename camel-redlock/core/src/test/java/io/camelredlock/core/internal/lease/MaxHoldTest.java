// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ModelCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Which time counts towards {@code maxHold}, and the warnings that come before it ends a lease. */
class MaxHoldTest {

    private final ModelCluster cluster = new ModelCluster(1);
    private final Redlock redlock =
            cluster.member("a", RedlockOptions.builder()).redlock();

    @AutoClose
    private final CapturedLog log = new CapturedLog();

    private Lease hold(Duration maxHold) {
        LeaseRequest request = redlock.request("orders").autoExtend(true).maxHold(maxHold);
        return cluster.await(redlock.acquireAsync(request)).orElseThrow();
    }

    private List<String> warnings() {
        return log.lines().stream()
                .filter(line -> line.contains("raise the option maxHold"))
                .toList();
    }

    @Test
    void warnsOnceWhenAFifthIsLeft() {
        Lease lease = hold(Duration.ofMinutes(5));

        cluster.pass(Duration.ofSeconds(239));
        assertThat(warnings()).isEmpty();
        cluster.pass(Duration.ofSeconds(6));
        assertThat(warnings()).singleElement().asString().contains("WARN", "orders", "300000 ms");
        assertThat(lease.isValid()).isTrue();

        cluster.pass(Duration.ofSeconds(60));
        assertThat(lease.loss()).get().asString().contains("HELD_TOO_LONG", "maxHold");
        assertThat(warnings()).hasSize(1);
    }

    @Test
    void warnsBeforeAShortLimitEndsTheLease() {
        Lease lease = hold(Duration.ofSeconds(12));

        cluster.pass(Duration.ofSeconds(6));

        assertThat(warnings()).hasSize(1);
        assertThat(lease.isValid()).isTrue();
    }

    @Test
    void staysQuietWithoutALimit() {
        Lease lease = hold(LeaseRequest.FOREVER);

        cluster.pass(Duration.ofMinutes(10));

        assertThat(warnings()).isEmpty();
        assertThat(lease.isValid()).isTrue();
    }

    @Test
    void onlyTheTimeWithoutWorkCountsForWatchedWork() {
        Lease lease = hold(Duration.ofMinutes(5));
        AtomicBoolean works = new AtomicBoolean();
        redlock.threadLocks().watchWork(lease, () -> Optional.of("the importer").filter(worker -> works.get()));

        cluster.pass(Duration.ofMinutes(3));
        works.set(true);
        cluster.pass(Duration.ofMinutes(13));
        assertThat(log.lines())
                .filteredOn(line -> line.contains("by the importer"))
                .hasSize(3);
        assertThat(warnings()).isEmpty();

        works.set(false);
        cluster.pass(Duration.ofSeconds(110));
        assertThat(lease.isValid()).isTrue();
        assertThat(warnings()).singleElement().asString().contains("without running work");
        cluster.pass(Duration.ofSeconds(20));
        assertThat(lease.loss()).get().asString().contains("HELD_TOO_LONG");
    }

    @Test
    void workThatBeginsJustBeforeTheLimitKeepsItsLease() {
        Lease lease = hold(Duration.ofMinutes(5));
        AtomicBoolean works = new AtomicBoolean();
        redlock.threadLocks().watchWork(lease, () -> Optional.of("the importer").filter(worker -> works.get()));

        cluster.pass(Duration.ofSeconds(296));
        works.set(true);
        cluster.pass(Duration.ofMinutes(1));

        assertThat(lease.isValid()).isTrue();
    }

    @Test
    void theWaitForASecondLockEndsAnywhereInItsLastFifth() {
        List<Long> seconds = IntStream.range(0, 200)
                .mapToObj(wait -> redlock.threadLocks()
                        .shortenAtRandom(Duration.ofSeconds(30))
                        .toSeconds())
                .toList();

        assertThat(seconds).contains(24L, 29L).allMatch(end -> end >= 24 && end <= 30);
    }
}
