// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.WithoutRedis;
import io.camelredlock.component.internal.support.options.CapturedLog;
import java.util.Optional;
import org.apache.camel.Route;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("slow")
@Tag("lengthy")
@Isolated("reads the log")
final class UnreadableScheduleIT extends WithoutRedis {

    private static final String WARNING = "Cannot read the schedule of route 'report'";

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @Test
    void theDrainGoesOnWithAWarning() throws Exception {
        Route route =
                outlineOf(r -> r.from("direct:a").routeId("report").stop()).route();

        drain(route, (same, consumer, after) -> Optional.empty());
        assertThat(log.text()).doesNotContain(WARNING);

        drain(route, (same, consumer, after) -> {
            throw new NoSuchMethodError("a method of another release");
        });
        assertThat(log.text()).containsOnlyOnce(WARNING).doesNotContain("skipped its tick");
    }

    private static void drain(Route route, SkippedTickWarning.CronTimes times) {
        SkippedTickWarning warning = new SkippedTickWarning(route, times, () -> 1);
        warning.closed(route.getConsumer());
        warning.drainEnded(true);
    }
}
