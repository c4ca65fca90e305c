// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.simulation.MutedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Random schedules of marks on one to five nodes. {@code -Dmarks.schedules} runs more, from {@code -Dmarks.seed}. */
@ExtendWith(MutedLog.class)
@Tag("thorough")
class MarkScheduleTest {

    private static final int SCHEDULES = Integer.getInteger("marks.schedules", 40);
    private static final long SEED = Long.getLong("marks.seed", 1);

    @Test
    void noFinishedKeyRunsAgainWhileAMajorityKeepsItsMark() {
        long runs = 0;
        long protectedReads = 0;
        long skippedReads = 0;
        long repeats = 0;
        long drops = 0;
        for (long seed = SEED; seed < SEED + SCHEDULES; seed++) {
            MarkReferee referee = new MarkContest(seed).run();
            assertThat(referee.violations()).as("seed %d", seed).isEmpty();
            runs += referee.runs();
            protectedReads += referee.protectedReads();
            skippedReads += referee.skippedReads();
            drops += referee.drops();
            repeats += referee.repeats();
        }

        assertThat(runs).as("runs").isGreaterThan(10L * SCHEDULES);
        assertThat(protectedReads).as("reads that had to find a mark").isGreaterThan(10L * SCHEDULES);
        assertThat(skippedReads).as("keys that needed no read").isGreaterThan(5L * SCHEDULES);
        assertThat(drops).as("duplicates that needed no read").isGreaterThan(10L * SCHEDULES);
        assertThat(repeats).as("repeats after a majority lost the mark").isPositive();
    }
}
