// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A short ttl halves the time of the run. {@code -Dredlock.long=true} keeps the default. */
@Tag("slow")
@Tag("scenario")
class BalanceStoryIT {

    private static final Path PICTURE = Path.of("target/failover-balance.svg");

    @Test
    void eachStepMovesAsFewPartitionsAsItCanAndNoneHasTwoOwners() throws IOException {
        Files.deleteIfExists(PICTURE);

        ExampleRun run = Boolean.getBoolean("redlock.long")
                ? ExampleRun.with("--balance")
                : ExampleRun.with("--balance", "-Dcamel.cluster.redlock.ttl=4s", "-Dfailover.watchSeconds=0");

        assertThat(run.exitStatus()).as("exit status; %s", run.lines()).hasValue(0);
        assertThat(run.lastLine()).isEqualTo("RESULT {\"partitions\":12,\"moves\":[0, 6, 4, 4, 6],\"overlaps\":0}");
        assertThat(PICTURE)
                .content(StandardCharsets.UTF_8)
                .contains("shard-11", "C joins", "B is killed", "A stops", "A 4, B 4, C 4")
                .contains("<rect class='A'", "<rect class='B'", "<rect class='C'");
    }
}
