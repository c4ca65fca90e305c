// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
@Tag("scenario")
class PromotionsIT {

    /** Behind Sentinel, the time of each promotion decides whether the leader keeps its term. */
    @ParameterizedTest
    @CsvSource({"sentinel, [0-2], R1", "cluster, 0, R4"})
    void promotionsNeverGiveTwoOwners(String deployment, String leaderChanges, String promotedLast) {
        ExampleRun run = ExampleRun.with("--" + deployment);

        assertThat(run.exitStatus()).as("exit status; %s", run.lines()).hasValue(0);
        assertThat(run.lastLine()).containsPattern("\"faults\":2,\"failovers\":" + leaderChanges + ",\"overlaps\":0,");
        assertThat(Path.of("target/failover-" + deployment + ".html"))
                .content(StandardCharsets.UTF_8)
                .contains("R2 promoted", promotedLast + " promoted", "class='isolated'");
    }
}
