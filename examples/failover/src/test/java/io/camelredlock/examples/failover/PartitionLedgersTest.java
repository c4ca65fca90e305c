// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.examples.failover.Ledger.Tick;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PartitionLedgersTest {

    private final PartitionLedgers partitions = new PartitionLedgers(List.of(
            List.of(new Tick(10, "A", 1, true), new Tick(20, "A", 1, true), new Tick(30, "B", 2, true)),
            List.of(new Tick(10, "A", 1, true), new Tick(15, "B", 2, true), new Tick(20, "A", 1, false)),
            List.of()));

    @Test
    void countsEachChangeOfLeadershipAsOneMove() {
        assertThat(partitions.moves()).isEqualTo(2);
    }

    @Test
    void findsATickOfThePreviousLeader() {
        assertThat(partitions.overlaps()).isOne();
    }

    @Test
    void anIdlePartitionCountsForNobody() {
        assertThat(partitions.sharesSince(25)).isEqualTo(Map.of("B", 1));
    }
}
