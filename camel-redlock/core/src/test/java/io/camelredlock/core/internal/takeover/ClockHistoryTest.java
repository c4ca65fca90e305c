// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.spi.ClockSample;
import io.camelredlock.core.spi.Evidence;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The boundaries of S-T4. Times are in milliseconds. */
class ClockHistoryTest {

    private static final long MILLI = 1_000_000;
    private static final long EPOCH = 1_750_000_000_000L;
    private static final long DRIFT = 102;
    private static final long WINDOW = 10_000 + DRIFT;
    private static final long TOLERANCE = 50;
    private static final long RELEASED = 0;
    private static final long LONG_AGO = EPOCH - 100_000;

    private final ClockHistory history = new ClockHistory(
            RedlockOptions.builder().maxTtl(Duration.ofSeconds(10)).build(), new ClockLog("redis-1:6379"));

    private ClockSample last = ClockSample.NONE;
    private long step;

    private void sample(long sent, long received) {
        last = new ClockSample(EPOCH + (sent + received) / 2 + step, sent * MILLI, received * MILLI);
        history.observe(last);
    }

    /** A sample with 1 ms each way, preceded by one every two seconds. */
    private void sampleUntil(long sent) {
        for (long at = last.sentNanos() / MILLI + 2_000; at < sent; at += 2_000) {
            sample(at, at + 2);
        }
        sample(sent, sent + 2);
    }

    /** The wait after the last sample, for a name with this unreleased end. */
    private long waitFor(long end) {
        GrantTrust trust = history.judge(end, last);
        return trust.isClean() ? 0 : (trust.cleanNanos() - last.receivedNanos()) / MILLI;
    }

    private long waitIfJustEnded() {
        return waitFor(last.nodeMillis());
    }

    @ParameterizedTest
    @CsvSource({"-1000, 0", "2, 0", "3, 105", "5000, 5102", "60000, 10102"})
    void withASteadyClockOnlyAnEndThatLiesAheadCostsAWait(long ahead, long expected) {
        sampleUntil(0);

        assertThat(waitFor(last.nodeMillis() + ahead)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"48, 0", "49, 153", "3000, 3104", "3600000, 10102", "-3600000, 0"})
    void aStepForwardDelaysAnUnreleasedNameByItsSizeAndTheDrift(long size, long expected) {
        sampleUntil(0);
        step = size;
        sampleUntil(100);

        assertThat(waitIfJustEnded()).isEqualTo(expected);
        assertThat(waitFor(RELEASED)).isZero();
    }

    @Test
    void anEndBeforeTheStepsReachCostsNothing() {
        sampleUntil(0);
        step = 3_000;
        sampleUntil(100);

        assertThat(waitFor(last.nodeMillis() - 3_103)).isOne();
        assertThat(waitFor(last.nodeMillis() - 3_104)).isZero();
    }

    @Test
    void aStepCountsOnlyForTheLongestHoldAfterIt() {
        sampleUntil(0);
        step = 3_600_000;
        sampleUntil(100);

        sampleUntil(100 + WINDOW - 1_000);
        assertThat(waitIfJustEnded()).isEqualTo(1_000);
        sampleUntil(102 + WINDOW);
        assertThat(waitIfJustEnded()).isZero();
    }

    @Test
    void aRiseAfterAStepOutlastsTheStep() {
        sampleUntil(0);
        step = 3_600_000;
        sampleUntil(100);
        sampleUntil(WINDOW - 1_000);

        sample(WINDOW, WINDOW + 1_000);

        assertThat(waitIfJustEnded()).isEqualTo(1_000 + DRIFT);
    }

    @ParameterizedTest
    @CsvSource({"1000, 2", "-1000, 2", "1000, 200", "-1000, 200"})
    void aStepStillCountsAfterItWasUndone(long size, long roundTrip) {
        sampleUntil(0);
        step = size;
        sample(100, 100 + roundTrip);
        step = 0;
        sampleUntil(1_000);

        assertThat(waitIfJustEnded()).isGreaterThan(1_000 + DRIFT);
    }

    @Test
    void smallStepsAddUp() {
        for (step = 0; step <= TOLERANCE - 2; step++) {
            sampleUntil(step * 100);
            assertThat(waitIfJustEnded()).isZero();
        }
        sampleUntil(step * 100);

        assertThat(waitIfJustEnded()).isPositive();
    }

    @Test
    void driftBeforeTheLongestHoldIsForgotten() {
        for (step = 0; step < 200; step++) {
            sampleUntil(step * 500);
            assertThat(waitIfJustEnded()).isZero();
        }
    }

    @Test
    void aSlowReplyCountsAsARiseUntilAFastOneAgreesWithIt() {
        sampleUntil(0);
        sample(100, 1_100);
        assertThat(waitIfJustEnded()).isEqualTo(1_000 + DRIFT);

        sampleUntil(1_200);
        assertThat(waitIfJustEnded()).isZero();
    }

    @Test
    void slowRepliesStayIfTheFastOnesAreTooFarApart() {
        sampleUntil(0);
        sample(2_000, 3_000);
        sample(4_000, 5_000);
        sample(6_000, 6_002);

        assertThat(waitIfJustEnded()).isEqualTo(1_000 + DRIFT);
    }

    @ParameterizedTest
    @CsvSource({"5000, 0", "5001, 10102"})
    void aGapDelaysEveryUnreleasedNameForTheLongestHold(long gap, long expected) {
        sample(0, 2);
        sample(gap - 2, gap);

        assertThat(waitFor(LONG_AGO)).isEqualTo(expected);
        assertThat(waitFor(RELEASED)).isZero();
        sampleUntil(gap + WINDOW);
        assertThat(waitFor(LONG_AGO)).isZero();
    }

    @Test
    void aStepOfDaysMayHaveExpiredTheRecordOfAnyName() {
        sampleUntil(0);
        step = Duration.ofDays(1).toMillis();
        sampleUntil(100);

        assertThat(history.judge(RELEASED, last).kind()).isEqualTo(GrantTrust.Kind.UNCLEAN);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "53, 10102", "-53, 10102"})
    void withAnUnknownEndEveryStepCostsTheLongestHold(long size, long expected) {
        sampleUntil(0);
        step = size;
        sampleUntil(100);

        assertThat(waitFor(Evidence.UNKNOWN_END)).isEqualTo(expected);
    }

    @Test
    void withAnUnknownEndASlowReplyCostsWhatItCouldHide() {
        sampleUntil(0);
        sample(100, 400);

        assertThat(waitFor(Evidence.UNKNOWN_END)).isEqualTo(300 + DRIFT);
    }
}
