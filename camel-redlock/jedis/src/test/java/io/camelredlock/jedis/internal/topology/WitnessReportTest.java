// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.jedis.internal.options.NodeAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WitnessReportTest {

    private static final NodeAddress ASKED = new NodeAddress("seed", 1, true);
    private static final MasterAddress OLD = new MasterAddress(ASKED, "1");
    private static final MasterAddress NAMED_AGAIN = new MasterAddress(ASKED, "3");

    @Test
    void datesMajorityFromItsOldestAnswer() {
        assertThat(majority(
                        new WitnessReport("a", OLD, 3, 10),
                        new WitnessReport("b", OLD, 3, 30),
                        new WitnessReport("c", OLD, 3, 20)))
                .map(WitnessReport::askedNanos)
                .contains(20L);
    }

    @Test
    void requiresDistinctWitnessesOneEpochAndMajorityOfLongestList() {
        WitnessReport first = new WitnessReport("a", OLD, 3, 10);

        assertThat(majority(first, new WitnessReport("a", OLD, 3, 20))).isEmpty();
        assertThat(majority(first, new WitnessReport("b", NAMED_AGAIN, 3, 20))).isEmpty();
        assertThat(majority(first, new WitnessReport("b", OLD, 4, 20))).isEmpty();
    }

    private static Optional<WitnessReport> majority(WitnessReport... reports) {
        return WitnessReport.majority(List.of(reports));
    }
}
