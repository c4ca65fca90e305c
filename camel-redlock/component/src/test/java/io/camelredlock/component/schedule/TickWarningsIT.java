// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.CapturedLog;
import io.camelredlock.testkit.RedisNodesExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** The start warns of a schedule that will lose a tick. */
@Isolated("captures the log")
final class TickWarningsIT extends TwoTickingContexts {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    /** In Berlin, half past one is after midnight UTC in winter and before it in summer. */
    @Test
    void aPeriodOfADayIsWarnedOfIfSummerTimePutsTwoNightsIntoIt() throws Exception {
        try (CapturedLog log = new CapturedLog()) {
            first.start(TestRoutes.of(r -> {
                r.from("quartz:noon?cron=0+0+12+*+*+?&trigger.timeZone=Europe/Berlin")
                        .to("redlock:noon?operation=oncePerTick&period=24h");
                r.from("quartz:night?cron=0+30+1+*+*+?&trigger.timeZone=Europe/Berlin")
                        .to("redlock:night?operation=oncePerTick&period=24h");
            }));

            soon().untilAsserted(() -> assertThat(log.lines())
                    .filteredOn(line -> line.contains("will skip its firing"))
                    .singleElement()
                    .asString()
                    .contains("night", "T23:30:00Z", "Remove the option period"));
        }
    }
}
