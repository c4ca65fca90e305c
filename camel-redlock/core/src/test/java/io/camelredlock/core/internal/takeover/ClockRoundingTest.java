// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ClockSample;
import org.junit.jupiter.api.Test;

/** With a short ttl, the millisecond that a node rounds off is a fifth of the tolerance. */
class ClockRoundingTest {

    @Test
    void roundingIsNoStep() {
        ClockSkewDetector detector = new ClockSkewDetector(112_000_000, 2_500_000, 50_000_000);
        // The node's clock equals ours. It read 10.0 ms at the end of one trip and 20.9 ms at the start of the next.
        ClockSample roundedDown = new ClockSample(20, 20_900_000, 23_300_000);

        assertThat(detector.observe(new ClockSample(10, 7_600_000, 10_000_000))).isTrue();
        assertThat(detector.observe(roundedDown)).isTrue();
        assertThat(detector.isUsable(roundedDown)).isFalse();
        assertThat(detector.observe(new ClockSample(30, 30_900_000, 31_000_000)))
                .isTrue();
        assertThat(detector.observe(new ClockSample(46, 40_000_000, 40_100_000)))
                .as("a real step")
                .isFalse();
    }
}
