// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.roll;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.internal.roll.RollCallOutlook.Phase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a member explains a wait that no roll call will end. */
class RollCallOutlookTest {

    private static String message(List<String> missing, String obstacle) {
        return new RollCallOutlook(Phase.FALLEN_BACK, Duration.ofSeconds(15), missing, obstacle, false)
                .delay("redis")
                .message();
    }

    @Test
    void namesTheFirstStartIfItKnowsNoOtherReason() {
        assertThat(message(List.of(), "")).contains("wait 15000 ms", "first start");
    }

    @Test
    void namesOnlyTheReasonThatItKnows() {
        assertThat(message(List.of("b"), "")).endsWith("Missing: b.").doesNotContain("first start");
        assertThat(message(List.of(), "no access")).endsWith("no access.").doesNotContain("first start");
    }
}
