// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BatchSizeTest {

    private final BatchSize size = new BatchSize(Duration.ofMillis(24).toNanos());

    private void answered(int batches, double wayMillis, double eachMillis) {
        for (int i = 0; i < batches; i++) {
            size.answered(size.get(), (long) ((wayMillis + eachMillis * size.get()) * 1e6));
        }
    }

    @Test
    void aQuickNodeGetsTheLargestBatches() {
        answered(10, 0.1, 0.001);

        assertThat(size.get()).isEqualTo(BatchSize.LARGEST);
    }

    @Test
    void slowBatchesShrinkToTheFloor() {
        answered(10, 0.1, 0.001);

        answered(10, 0.1, 0.25);

        assertThat(size.get()).isEqualTo(60);
    }

    @Test
    void aLongRoundTripDoesNotShrinkBatches() {
        answered(10, 30, 0.001);

        assertThat(size.get()).isEqualTo(BatchSize.LARGEST);
    }

    @Test
    void onlyFullBatchesGrow() {
        for (int i = 0; i < 10; i++) {
            size.answered(1, 100_000);
        }

        assertThat(size.get()).isEqualTo(16);
    }

    @Test
    void batchesStaySmallInAColdProcess() {
        size.answered(1, Duration.ofMillis(1).toNanos());

        answered(1, 1, 1);
        answered(1, 1, 0.8);

        assertThat(size.get()).isEqualTo(16);
    }

    @Test
    void keepsSeveralWritesInFlightOnASlowLinkOrForASingleNode() {
        size.answered(1, Duration.ofMillis(10).toNanos());
        assertThat(size.mostInFlight(false)).isGreaterThan(32);

        size.answered(1, 100_000);
        assertThat(size.mostInFlight(false)).isEqualTo(1);
        assertThat(size.mostInFlight(true)).isEqualTo(2);
    }
}
