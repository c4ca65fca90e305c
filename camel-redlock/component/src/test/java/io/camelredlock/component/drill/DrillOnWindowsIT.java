// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.drill;

import static io.camelredlock.testkit.LeaderChangeDrill.Fault.REPEATED;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.testkit.LeaderChangeDrill;
import io.camelredlock.testkit.LeaderChangeDrill.Event;
import io.camelredlock.testkit.LeaderChangeDrill.Report;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("scenario")
@EnabledOnOs(OS.WINDOWS)
final class DrillOnWindowsIT {

    @Test
    @Timeout(600)
    void playsAllEventsWithALoginAndAProtocolThatRedis5Lacks(@TempDir Path folder) throws Exception {
        FolderApplication application = new FolderApplication(
                folder,
                "initialDelay=0&delay=50",
                20,
                "username=shop",
                "password=secret",
                "database=2",
                "protocol=RESP3");
        LeaderChangeDrill drill = application.drill().lostLeases().crashes(application::launch);
        List.of(Event.CUT_OFF, Event.REDIS_AWAY, Event.REDIS_EMPTY, Event.CRASH)
                .forEach(event -> drill.tolerate(REPEATED, event, 1));

        Report report = drill.run();

        assertThat(Event.values())
                .allSatisfy(event -> assertThat(report.longestGap(event)).isPositive());
        application.assertNothingRuns();
    }
}
