// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The brake in virtual time, with a sender that tries every 50 ms. */
final class PaceTest {

    private long millis;
    private final Pace pace = new Pace(() -> millis * 1_000_000, Duration.ofSeconds(10));
    private boolean brakes = true;
    private int sent;
    private int arrived;

    @ParameterizedTest
    @CsvSource({"150, 20", "1000, 7", "8000, 6"})
    void aSlowRouteStaysBusyWithAShortBacklog(int step, int longestBacklog) {
        work(300, step, 1);

        assertThat(arrived).isEqualTo(300);
        assertThat(sent - arrived).isBetween(2, longestBacklog);
    }

    @ParameterizedTest
    @CsvSource({"50, 1", "500, 10", "5000, 100"})
    void aRouteThatKeepsUpNeverHoldsTheSender(int period, int batch) {
        work(100, period, batch);

        assertThat(arrived).isEqualTo(100 * batch);
    }

    /** Otherwise the patience would be longer than its user has set it. */
    @Test
    void theStandstillOfAFastRouteCountsInFull() {
        work(1, 5_000, 100);
        work(10, 500, 10);

        pass(10_000);

        assertThat(pace.held()).isZero();
    }

    @Test
    void aSlowRouteCanCatchUp() {
        work(100, 150, 1);

        pace.setCatchingUp(true);
        work(20, 150, 1);

        assertThat(arrived).isEqualTo(sent);
    }

    @Test
    void aSilentRouteGetsMoreItems() {
        work(100, 150, 1);

        pass(7_000);

        assertThat(sent - arrived).isGreaterThan(100);
        assertThat(pace.held()).isBetween(Duration.ofSeconds(1), Duration.ofMillis(1_300));
    }

    @Test
    void anOutageLeavesAShortBacklogAndALongGap() {
        work(100, 150, 1);

        pace.setOutage(true);
        pass(60_000);
        pace.setOutage(false);
        work(1, 1_000, 1);

        assertThat(sent - arrived).isLessThan(20);
        assertThat(pace.takeLongestGap()).hasSeconds(61);
        pass(500);
        assertThat(pace.takeLongestGap()).as("a gap that has not ended").hasMillis(500);
    }

    @Test
    void aBacklogGrowsBehindASlowRouteButNotByOneLeap() {
        brakes = false;
        work(100, 50, 1);
        pass(20_000);
        for (int item = 0; item < 100; item++) {
            work(1, 50, 1);
            assertThat(pace.growingBacklog()).isZero();
        }

        work(100, 150, 1);

        assertThat(pace.growingBacklog()).isEqualTo(600);
    }

    private void work(int rounds, int period, int batch) {
        for (int round = 0; round < rounds; round++) {
            pass(period);
            arrived += sent - arrived >= batch ? batch : 0;
            pace.saw(arrived, arrived - 1, sent);
        }
    }

    private void pass(int duration) {
        for (int passed = 0; passed < duration; passed += 50) {
            millis += 50;
            sent += !brakes || pace.tryPass(sent) ? 1 : 0;
        }
    }
}
