// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("scenario")
class PauseStoryIT {

    @Test
    void thePauseOutlastsAllMembers() {
        ExampleRun run = ExampleRun.with("--pause");

        assertThat(run.exitStatus()).as("exit status; %s", run.lines()).hasValue(0);
        assertThat(run.lastLine()).contains("\"failovers\":1,\"overlaps\":0,");
        assertThat(Path.of("target/failover-pause.html"))
                .content(StandardCharsets.UTF_8)
                .contains("pause through", "ms after the resume");
    }
}
