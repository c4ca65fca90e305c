// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import io.camelredlock.core.Resource;
import io.camelredlock.core.recipes.JobState.Phase;
import io.camelredlock.core.recipes.JobStatus.Event;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps what this member last learnt of a job, and counts its ticks. Thread-safe.
 *
 * <p>A tick that one member gives up may still run on another. So a tick counts as dropped only when a later one has
 * begun while it was unfinished. The member that begins the later one knows that for certain, because it has the lock.
 */
final class JobLedger {

    private static final Logger LOG = LoggerFactory.getLogger(JobLedger.class);
    private static final int MOST_TICKS = 1_000;

    private final String name;
    private final Schedule schedule;
    private final List<Consumer<Event>> listeners = new CopyOnWriteArrayList<>();
    private final NavigableSet<Long> givenUp = new TreeSet<>();
    private JobState known = JobState.NONE;
    private @Nullable String runner;

    JobLedger(String name, Schedule schedule) {
        this.name = name;
        this.schedule = schedule;
    }

    void addListener(Consumer<Event> listener) {
        listeners.add(listener);
    }

    void count(Event event) {
        listeners.forEach(listener -> listener.accept(event));
    }

    String describe(long tick) {
        return "tick " + Instant.ofEpochMilli(tick) + " of " + Resource.lock(name);
    }

    void dropped(long tick, String reason) {
        LOG.warn("Dropped {}: {}", describe(tick), reason);
        count(Event.DROPPED);
    }

    /** Remembers a tick until it is clear whether another member has run it. */
    synchronized void gaveUp(long tick, JobState seen) {
        if (givenUp.size() < MOST_TICKS) {
            givenUp.add(tick);
        }
        settle(seen);
    }

    synchronized void learn(JobState state) {
        known = state;
        settle(state);
    }

    /** Under an exact schedule the member that begins the next tick counts for all. */
    private void settle(JobState state) {
        givenUp.removeIf(tick -> tick <= state.finished() || tick == state.tick());
        NavigableSet<Long> passed = givenUp.headSet(state.tick(), false);
        passed.stream()
                .filter(tick -> schedule.hasGaps() || schedule.slack() > 0 || schedule.after(tick) == Schedule.NEVER)
                .forEach(tick -> dropped(tick, "a later tick began before any member had run it"));
        passed.clear();
    }

    /** Counts the ticks that the run passes. The caller holds the lock. */
    synchronized void began(JobState before, JobState run, String member) {
        if (before.tick() < run.tick() && before.isOpen()) {
            dropped(before.tick(), "its run was cut off, and the next tick fell due before a member repeated it");
        }
        settle(before);
        NavigableSet<Long> passed = new TreeSet<>(givenUp.headSet(run.tick(), false));
        if (before.latest() >= 0 && !schedule.hasGaps() && run.phase() == Phase.BEGUN) {
            // A timer drifts, and so leaves out a single interval now and then.
            long end = run.tick() - schedule.slack();
            long firing = schedule.after(before.latest());
            while (firing != Schedule.NEVER && schedule.tickOf(firing) < end && passed.size() < MOST_TICKS) {
                passed.add(schedule.tickOf(firing));
                firing = schedule.after(firing);
            }
        }
        givenUp.headSet(run.tick(), true).clear();
        if (!passed.isEmpty()) {
            LOG.warn(
                    "Dropped {}{}: no member ran it before the next tick. The job took too long, Redis was not ready,"
                            + " or no member was running",
                    describe(passed.first()),
                    passed.size() == 1 ? "" : " and " + (passed.size() - 1) + " more");
            passed.forEach(tick -> count(Event.DROPPED));
        }
        known = run;
        runner = member;
    }

    synchronized void runsOn(@Nullable String member) {
        runner = member;
    }

    synchronized JobStatus status() {
        long due = known.latest() < 0 || schedule.hasGaps() ? Schedule.NEVER : schedule.after(known.latest());
        return new JobStatus(
                name,
                known.finished() < 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(known.finished())),
                outcome(),
                Optional.ofNullable(runner),
                due == Schedule.NEVER ? Optional.empty() : Optional.of(Instant.ofEpochMilli(due + schedule.slack())));
    }

    private JobStatus.Outcome outcome() {
        if (known.isOpen()) {
            return runner == null ? JobStatus.Outcome.UNFINISHED : JobStatus.Outcome.RUNNING;
        }
        if (known.phase() == Phase.LOST && known.tick() > known.finished()) {
            return JobStatus.Outcome.LOST;
        }
        if (known.tick() == known.finished() && known.phase() == Phase.FAILED) {
            return JobStatus.Outcome.FAILED;
        }
        return known.tick() == known.finished() && known.phase() == Phase.SUCCEEDED
                ? JobStatus.Outcome.SUCCEEDED
                : JobStatus.Outcome.UNKNOWN;
    }
}
