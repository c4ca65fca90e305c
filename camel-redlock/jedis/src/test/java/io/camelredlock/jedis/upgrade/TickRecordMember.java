// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import static org.awaitility.Awaitility.await;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.JobRun;
import io.camelredlock.core.recipes.JobStatus;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A member that writes and reads the records of ticks. Each command creates its job anew, so the
 * job knows only what the nodes say. The arguments are those of a {@link PortableMember}.
 */
record TickRecordMember(ScheduledJob job, Instant tick) {

    private static final long DAY = Duration.ofDays(1).toMillis();

    public static void main(String[] arguments) throws Exception {
        try (Redlock redlock = PortableMember.connect(arguments)) {
            PortableMember.serve(
                    redlock, words -> answer(redlock, String.join(" ", words).split(" ", -1)));
        }
    }

    /** The words are a command, a job and its tick. The next tick is a day later, at whatever time the test runs. */
    private static Object answer(Redlock redlock, String[] words) throws Exception {
        Instant tick = Instant.parse(words[2]);
        Schedule daily = Schedule.of(after ->
                tick.plusMillis((Math.floorDiv(after.toEpochMilli() - tick.toEpochMilli(), DAY) + 1) * DAY));
        try (ScheduledJob job = new ScheduledJob(redlock, words[1], daily)) {
            return new TickRecordMember(job, tick).obey(words[0]);
        }
    }

    private Object obey(String command) throws Exception {
        return switch (command) {
            case "succeed" -> run(JobRun::succeed);
            case "fail" -> run(run -> run.fail("the test fails it"));
            case "cutOff" -> run(run -> run.cutOff("the test stops it"));
            case "giveBack" -> run(run -> run.giveBack());
            case "die" -> run(run -> CompletableFuture.completedStage(null));
            case "outcome" -> outcome();
            case "again" -> runAgain();
            case "repeats" -> repeats();
            default -> throw new IllegalArgumentException("unknown command " + command);
        };
    }

    private String run(Function<JobRun, CompletionStage<Void>> ending) {
        Optional<JobRun> turn = job.begin(tick, job.request(), true).join();
        turn.ifPresent(run -> {
            ending.apply(run).toCompletableFuture().join();
            run.lease().release();
        });
        return turn.isPresent() ? "ran" : "skipped";
    }

    private JobStatus.Outcome outcome() {
        job.watch(null);
        return await().atMost(Duration.ofSeconds(40))
                .until(
                        () -> job.status().outcome(),
                        Set.of(JobStatus.Outcome.SUCCEEDED, JobStatus.Outcome.FAILED)::contains);
    }

    private boolean runAgain() {
        job.watch(proposed -> false);
        return job.runAgain().equals(tick);
    }

    private boolean repeats() throws Exception {
        CompletableFuture<Instant> fired = new CompletableFuture<>();
        job.watch(fired::complete);
        return fired.get(40, TimeUnit.SECONDS).equals(tick);
    }
}
