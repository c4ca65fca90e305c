// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code skip_if_unavailable} of {@code .ci/functions} on the errors that Maven 3.9 prints. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the build's scripts need Linux")
final class MissingArtifactsTest {

    private static final String LISTED = "[ERROR] \tCould not find artifact a.b:listed:jar:1.2 in central (URL)\n";
    private static final String SCRIPT = "set -euo pipefail; source ./functions; skip_if_unavailable 'the stage' log";

    @TempDir
    Path work;

    private String output = "";

    @ParameterizedTest
    @ValueSource(
            strings = {
                LISTED,
                "[ERROR] \tCould not transfer artifact a.b:listed:pom:1.2 from/to central (URL): status code: 403",
                "[ERROR] \ta.b:listed:jar:tests:1.2 was not found in URL during a previous attempt."
            })
    void aListedArtifactSkipsTheStage(String log) throws Exception {
        assertThat(skips(log)).isTrue();
        assertThat(work.resolve("skipped")).content().contains("the stage", "a.b:listed:1.2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[ERROR] \tCould not find artifact a.b:listed:jar:1.22 in central (URL)",
                "[ERROR] \tCould not transfer artifact a.b:other:jar:1.2 from/to central (URL): Connection reset",
                LISTED + "[ERROR] \ta.b:other:jar:1.2 was not found in URL during a previous attempt.",
                LISTED + "[ERROR] \ta.b:other:jar:1.2 failed to transfer from URL during a previous attempt."
            })
    void anyOtherArtifactIsRedAndNamed(String log) throws Exception {
        assertThat(skips(log)).isFalse();
        assertThat(output).containsPattern("cannot download a.b:(listed:1.22|other:1.2)\\. ");
        assertThat(work.resolve("skipped")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"[ERROR] COMPILATION ERROR", "[ERROR]   OrdersIT.reads:12 The bean was not found"})
    void aFailureWithoutAnArtifactIsRed(String log) throws Exception {
        assertThat(skips(log)).isFalse();
    }

    @Test
    void eachLineOfTheListNamesOneVersionOfAnotherProject() throws Exception {
        assertThat(Files.readAllLines(Path.of("../missing-artifacts")))
                .allMatch(line -> line.matches("#.*|(?!io\\.camelredlock)[\\w.-]+:[\\w.-]+:[\\w.-]+"));
    }

    private boolean skips(String log) throws Exception {
        Files.copy(Path.of("../functions"), work.resolve("functions"));
        Files.writeString(work.resolve("missing-artifacts"), "# a comment\na.b:listed:1.2\n");
        Files.writeString(work.resolve("log"), log);
        ProcessBuilder bash = new ProcessBuilder("bash", "-c", SCRIPT)
                .directory(work.toFile())
                .redirectErrorStream(true);
        bash.environment().put("WORK", work.toString());
        Process process = bash.start();
        output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return process.waitFor() == 0;
    }
}
