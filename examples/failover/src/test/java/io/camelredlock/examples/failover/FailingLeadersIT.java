// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("scenario")
class FailingLeadersIT {

    @Test
    void theRoutesMoveToTheOnlyMemberThatCanPoll() {
        ExampleRun run = ExampleRun.with("--failing");

        assertThat(run.exitStatus()).as("exit status; %s", run.lines()).hasValue(0);
        assertThat(run.lastLine()).contains("\"faults\":2,\"failovers\":2,\"overlaps\":0,", "\"ticksRefused\":0,");
        assertThat(Path.of("target/failover-failing.html"))
                .content(StandardCharsets.UTF_8)
                .contains("ms after the failure", "class='failing'");
    }
}
