// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import io.camelredlock.core.Marks;
import io.camelredlock.core.Redlock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Reads and writes what the nodes know of one job. Release 0.3.0 knows only the mark of the finished tick, so that mark
 * alone says whether a tick may run.
 */
record JobMarks(Redlock redlock, String name, Schedule schedule) {

    /** The least retention, and the one with which release 0.3.0 writes. */
    static final Duration RETENTION = Duration.ofDays(8);

    private static final String FINISHED = "oncePerTick";
    private static final String BEGUN = "oncePerTick-begun";
    private static final String CUT_OFF = "oncePerTick-cutOff";

    CompletionStage<JobState> read(Duration timeout) {
        return marks(FINISHED, timeout)
                .readAsync(name)
                .thenCombine(
                        marks(BEGUN, timeout).readAsync(name),
                        (finished, begun) -> JobState.of(finished.orElse(-1), begun.orElse(-1)));
    }

    CompletionStage<Void> write(JobState state, Duration timeout) {
        return state.fits()
                ? marks(BEGUN, timeout).writeAsync(name, state.number())
                : CompletableFuture.completedStage(null);
    }

    CompletionStage<Void> writeFinished(long tick, Duration timeout) {
        return marks(FINISHED, timeout).writeAsync(name, tick);
    }

    /** Each run has a key of its own, because a paused member reports only after the next run has begun. */
    CompletionStage<Void> writeCutOff(JobState run, Duration timeout) {
        return marks(CUT_OFF, timeout).writeAsync(key(run, run.run()), 0);
    }

    /** Counts the runs before this one whose member has not reported that it was cut off. */
    CompletionStage<Integer> deathsBefore(JobState run, Duration timeout) {
        Marks reports = marks(CUT_OFF, timeout);
        CompletionStage<Integer> deaths = CompletableFuture.completedStage(0);
        for (int earlier = 1; earlier < run.run(); earlier++) {
            deaths = deaths.thenCombine(
                    reports.readAsync(key(run, earlier)), (sum, report) -> sum + (report.isEmpty() ? 1 : 0));
        }
        return deaths;
    }

    private String key(JobState state, int run) {
        return name + ":" + state.tick() + ":" + state.request() + ":" + run;
    }

    private Marks marks(String kind, Duration timeout) {
        return redlock.marks(kind, schedule.retention(redlock.ticker().wallMillis()))
                .timeout(timeout);
    }
}
