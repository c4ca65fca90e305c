// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ClockSample;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The log messages about a node's clock. */
class ClockLogTest {

    private static final long MILLI = 1_000_000;
    private static final long EPOCH = 1_750_000_000_000L;

    private final ClockLog log = new ClockLog("redis-1:6379", Duration.ofMillis(50));
    private ClockSample last = ClockSample.NONE;

    /** Samples a clock with this offset in a round trip of 2 ms, and returns the logged message. */
    private Optional<String> sample(long atMillis, long aheadMillis) {
        return sample(atMillis, aheadMillis, 1);
    }

    /** The same with a slower reply. */
    private Optional<String> sample(long atMillis, long aheadMillis, long answeredAfterMillis) {
        ClockSample before = last;
        last = new ClockSample(
                EPOCH + atMillis + aheadMillis, (atMillis - 1) * MILLI, (atMillis + answeredAfterMillis) * MILLI);
        return log.moved(before, last);
    }

    @Test
    void aStepIsLoggedWithNodeAndSize() {
        sample(1_000, 0);

        assertThat(sample(1_800, -3_600_000))
                .hasValueSatisfying(
                        message -> assertThat(message).contains("redis-1:6379", "-3599998 ms", "within 800 ms"));
    }

    @Test
    void aGapIsNotCalledAStep() {
        sample(1_000, 0);

        assertThat(sample(21_000, 3))
                .hasValueSatisfying(message -> assertThat(message).contains("not known", "20000 ms apart"));
    }

    @Test
    void aSlowReplyIsNotCalledAStep() {
        sample(1_000, 0, 3_000);

        assertThat(sample(4_100, 0))
                .hasValueSatisfying(message -> assertThat(message).contains("not known", "took up to 3001 ms"));
    }

    @Test
    void theFirstSampleLogsNothing() {
        assertThat(sample(1_000, 7)).isEmpty();
    }

    @Test
    void stepsAreLoggedOnceAMinute() {
        sample(1_000, 0);

        assertThat(sample(2_000, 500)).isPresent();
        assertThat(sample(3_000, 0)).isEmpty();
        assertThat(sample(61_000, 500)).isEmpty();
        assertThat(sample(62_001, 0)).isPresent();
    }
}
