// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.testkit.JvmProcess;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example, run as a user would run it. */
@Tag("slow")
@Tag("scenario")
class FolderIT {

    private final Queue<String> output = new ConcurrentLinkedQueue<>();

    @Test
    void theSurvivorFinishesTheFilesOfTheKilledMembers() {
        try (JvmProcess example =
                JvmProcess.of(FolderExample.class).onLine(output::add).start()) {
            assertThat(example.awaitExit(Duration.ofMinutes(3)))
                    .as("exit status; %s", output)
                    .hasValue(0);
        }

        assertThat(output)
                .anyMatch(line -> line.matches(".*\\[[AB] started, C started, C finished]"))
                .last()
                .asString()
                .startsWith("RESULT {\"files\":24,\"finished\":24,\"kills\":2,");
    }
}
