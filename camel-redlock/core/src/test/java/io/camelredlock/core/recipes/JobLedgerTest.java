// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.recipes.JobState.Phase;
import io.camelredlock.core.recipes.JobStatus.Event;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which ticks count as dropped if Redis has only the mark of the finished tick. */
final class JobLedgerTest {

    private static final Schedule MINUTELY =
            Schedule.of(after -> after.truncatedTo(ChronoUnit.MINUTES).plusSeconds(60));

    private final JobLedger ledger = new JobLedger(
            "report", MINUTELY, new JobPause(new ModelCluster(1).member("a").redlock(), "report", MINUTELY));
    private final List<Event> events = new ArrayList<>();

    @AutoClose
    private final CapturedLog log = new CapturedLog();

    @BeforeEach
    void listen() {
        ledger.addListener(events::add);
    }

    @Test
    void aFinishedTickOutweighsTheMemoryOfAnEarlierRun() {
        begin(JobState.NONE, "2030-01-01T00:00:00Z");

        begin(onlyFinished("2030-01-01T00:02:00Z"), "2030-01-01T00:04:00Z");

        assertDroppedOnly("2030-01-01T00:03:00Z", "Redis has lost its record");
    }

    @Test
    void aTickTooLargeForTheSecondMarkDoesNotPassForLostData() {
        begin(JobState.NONE, "2300-01-01T00:00:00Z");

        begin(onlyFinished("2300-01-01T00:00:00Z"), "2300-01-01T00:02:00Z");

        assertDroppedOnly("2300-01-01T00:01:00Z", "no member ran it");
    }

    private void begin(JobState before, String tick) {
        ledger.began(before, before.begin(Instant.parse(tick).toEpochMilli(), Phase.BEGUN), -1, "a");
    }

    private static JobState onlyFinished(String tick) {
        return JobState.of(Instant.parse(tick).toEpochMilli(), -1);
    }

    private void assertDroppedOnly(String tick, String reason) {
        assertThat(events).containsExactly(Event.DROPPED);
        assertThat(log.lines())
                .filteredOn(line -> line.contains("Dropped"))
                .singleElement()
                .asString()
                .contains(tick, reason);
    }
}
