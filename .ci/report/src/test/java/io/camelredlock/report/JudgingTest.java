// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code .ci/judging} on a command that leaves prepared reports, as Maven would. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the build's scripts need Linux")
@Tag("thorough")
final class JudgingTest {

    private static final String PASSED = "<testcase classname='a.GoodIT(slow)'/>";
    private static final String STALL =
            "Suppressed: FailedWaits$Note: This JVM stood still for 2100 ms during the test.";
    private static final String STALLED = failure("a.SlowIT$Nested(slow)", STALL);
    private static final String SCRIPT = """
            set -euo pipefail
            source "$0"
            maven() {
              echo "$*" >>calls
              rm -f target/failsafe-reports/*
              sleep 0.02 # the clock of files lags behind that of "date"
              cat "run-$(wc -l <calls)" >target/failsafe-reports/TEST-a.xml
              cat log
            }
            mkdir -p target/failsafe-reports
            touch repeats log
            ln -s "$1" report
            judged maven verify
            """;

    @TempDir
    Path work;

    @Test
    void passingTestsRunOnce() throws Exception {
        assertThat(isGreen(PASSED)).isTrue();
        assertThat(lines("calls")).hasSize(1);
    }

    @Test
    void aClassWhoseJvmStoodStillRunsAgainAloneAndIsListed() throws Exception {
        assertThat(isGreen(PASSED + STALLED, PASSED)).isTrue();

        assertThat(lines("calls").get(1)).contains("-Dit.test=a.SlowIT ", "-Dit.forks=1", "parallel.enabled=false");
        assertThat(lines("repeats")).singleElement().asString().contains("a.SlowIT", "it passed");
    }

    @Test
    void aSecondTimeoutIsRed() throws Exception {
        assertThat(isGreen(STALLED, STALLED, PASSED)).isFalse();
        assertThat(lines("repeats")).singleElement().asString().contains("failed again");
    }

    @Test
    void aFourthRepeatIsRed() throws Exception {
        String four = Stream.of("a.OneIT", "a.TwoIT", "a.ThreeIT", "a.FourIT")
                .map(type -> failure(type, STALL))
                .collect(Collectors.joining());

        assertThat(isGreen(four, PASSED, PASSED, PASSED, PASSED)).isFalse();
        assertThat(lines("repeats")).hasSize(3);
    }

    @Test
    void noOtherFailureIsRepeated() throws Exception {
        String failures =
                failure("a.AwakeIT", "Suppressed: FailedWaits$Note: This JVM never stood still for over a second.")
                        + failure("a.CleanUpIT", STALL + "\n\tSuppressed: java.lang.AssertionError: two holders")
                        + failure("a.MixedIT", STALL)
                        + failure("a.MixedIT", "an order was lost");

        assertThat(isGreen(failures, PASSED, PASSED, PASSED)).isFalse();
        assertThat(lines("calls")).hasSize(1);
        assertThat(lines("failed")).containsExactly("RED: a.AwakeIT", "RED: a.CleanUpIT", "RED: a.MixedIT");
    }

    @Test
    void aRunWithoutATestIsRed() throws Exception {
        assertThat(isGreen("<testcase classname='a.GoodIT'><skipped/></testcase>"))
                .isFalse();
    }

    @Test
    void aTestJvmThatTimedOutIsRed() throws Exception {
        Files.writeString(work.resolve("log"), "[ERROR] There was a timeout in the fork\n");

        assertThat(isGreen(PASSED)).isFalse();
    }

    private static String failure(String type, String trace) {
        return "<testcase classname='%s'><error>Timeout\n\t%s</error></testcase>".formatted(type, trace);
    }

    /** The arguments are the tests that each call of the command reports. */
    private boolean isGreen(String... runs) throws Exception {
        for (int run = 0; run < runs.length; run++) {
            Files.writeString(work.resolve("run-" + (run + 1)), "<testsuite>" + runs[run] + "</testsuite>");
        }
        String judging = Path.of("../judging").toAbsolutePath().toString();
        String classes = Path.of(Verdict.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toString();
        ProcessBuilder bash = new ProcessBuilder("bash", "-c", SCRIPT, judging, classes)
                .directory(work.toFile())
                .redirectErrorStream(true);
        bash.environment().put("WORK", work.toString());
        Process process = bash.start();
        System.out.println(new String(process.getInputStream().readAllBytes(), UTF_8));
        return process.waitFor() == 0;
    }

    private List<String> lines(String file) throws IOException {
        return Files.readAllLines(work.resolve(file));
    }
}
