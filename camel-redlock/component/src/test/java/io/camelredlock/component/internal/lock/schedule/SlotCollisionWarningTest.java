// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;

class SlotCollisionWarningTest {

    @Test
    void theStartNamesTheNightThatSummerTimeSkips() {
        assertThat(warningOfDaily("0 30 1 * * ?").orElseThrow())
                .contains("nightly", "will skip its firing at 2027-03-28T23:30:00Z", "Remove the option period");
    }

    @Test
    void aJobThatKeepsItsDayAllYearGetsNoWarning() {
        assertThat(warningOfDaily("0 0 12 * * ?")).isEmpty();
    }

    private static Optional<String> warningOfDaily(String cron) {
        return new SlotCollisionWarning("nightly")
                .warningOf(
                        QuartzSchedule.cron(cron, TimeZone.getTimeZone("Europe/Berlin")),
                        Duration.ofDays(1).toMillis(),
                        Instant.parse("2027-01-01T00:00:00Z").toEpochMilli());
    }
}
