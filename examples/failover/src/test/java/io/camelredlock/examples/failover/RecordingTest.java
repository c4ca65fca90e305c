// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.examples.failover.Recording.Gap;
import io.camelredlock.examples.failover.Recording.Term;
import io.camelredlock.examples.failover.Recording.Trigger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordingTest {

    private final Recording recording;

    RecordingTest(@TempDir Path folder) {
        recording = new Recording(folder.resolve("ledger"));
    }

    private void report(String line) {
        Probe.parse("A", line).ifPresent(recording::add);
    }

    @Test
    void aLostTermCountsUntilItsLeaseExpires() {
        List.of("EVENT GAINED 10 7 50", "other output", "EVENT EXTENDED 30 7 70", "EVENT LOST 60 7 70")
                .forEach(this::report);

        assertThat(recording.terms()).containsExactly(new Term("A", 7, 10, 70));
    }

    @Test
    void aStoppedTermEndsWithItsLastTick() throws IOException {
        report("EVENT GAINED 10 7 " + Long.MAX_VALUE);
        report("EVENT STOPPING 20 7 " + Long.MAX_VALUE);
        try (Ledger ledger = new Ledger(recording.ledger, true)) {
            long last = ledger.append("A", 7).nanos();

            assertThat(recording.terms()).containsExactly(new Term("A", 7, 10, last));
        }
    }

    @Test
    void aReportFromTheFutureIsAProblem() {
        report("EVENT RUNNING " + Long.MAX_VALUE + " 0 0");

        assertThat(recording.problems).singleElement().asString().contains("clock");
    }

    @Test
    void thePageNamesALateLeaderAndEachProblem() throws IOException {
        Term next = new Term("<B>", 2, recording.start, recording.start);
        recording.add(new Gap(Trigger.STOP, next.from() - 250_000_000, next, Duration.ofMillis(250)));
        assertThat(Picture.page("Redis", recording, 0)).contains("expected within 250 ms");

        recording.add(new Gap(Trigger.STOP, next.from() - 251_000_000, next, Duration.ofMillis(250)));
        assertThat(Picture.page("Redis", recording, 0))
                .contains("verdict passed", "led 251 ms after the stop (later than the expected 250 ms)");

        recording.check(false, "<B> lost its lease");

        assertThat(Picture.page("Redis", recording, 0))
                .contains("verdict failed", "&lt;B> lost its lease")
                .doesNotContain("$", "<script", "http");
    }
}
