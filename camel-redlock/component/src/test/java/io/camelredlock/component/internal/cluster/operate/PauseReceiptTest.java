// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.operate;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.integration.Pause;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PauseReceiptTest {

    private static final String NOW = digest(2);
    private static final String EARLIER = digest(1);

    private static String digest(long since) {
        return PauseReceipt.digestOf(
                List.of(new Pause("orders", "why", "JMX", Instant.ofEpochMilli(since), Optional.empty())));
    }

    private static PauseReceipt receipt(String member, String digest, String... working) {
        return new PauseReceipt(member, digest, List.of(working));
    }

    @Test
    void theDigestIsThatOfOtherReleases() {
        assertThat(NOW).isEqualTo("dcba4ac8-d32e-3be4-a7ea-d4290c456671");
    }

    @Test
    void keepsAnyNameAndIgnoresForeignEntries() {
        PauseReceipt odd = receipt("host 1", NOW, "50 % + ü\n", "orders");

        assertThat(PauseReceipt.parseAll(List.of("", "x", "two words", "%zz " + NOW, odd.text())))
                .containsExactly(odd);
    }

    @Test
    void theWorstReceiptOfAMemberCountsInAnyOrder() {
        List<PauseReceipt> receipts = Arrays.asList(
                receipt("done", NOW, "stock"),
                receipt("behind", EARLIER),
                receipt("behind", NOW),
                receipt("busy", NOW, "orders"),
                receipt("busy", EARLIER),
                receipt("busy", NOW),
                receipt("stopping", NOW, "orders"));
        for (int seed = 0; seed < 50; seed++) {
            Collections.shuffle(receipts, new Random(seed));

            assertThat(PauseReceipt.waitsFor("orders", NOW, Set.of("done", "behind", "busy", "silent"), receipts))
                    .isEqualTo(Map.of(
                            "behind",
                            "unconfirmed",
                            "busy",
                            "working",
                            "silent",
                            "unconfirmed",
                            "stopping",
                            "working"));
        }
    }
}
