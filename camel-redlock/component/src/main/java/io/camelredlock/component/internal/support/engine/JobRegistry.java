// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.engine;

import io.camelredlock.component.internal.support.engine.FeatureCounters.Event;
import io.camelredlock.core.recipes.JobStatus;
import io.camelredlock.core.recipes.ScheduledJob;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the scheduled jobs on one engine, whether a route or a method declares them, so that meters can show each job,
 * and an operator can find it by name to pause it or run it again. Thread-safe.
 */
public final class JobRegistry {

    /** The owner of the jobs of routes. Several routes may share a job on purpose. */
    public static final String ROUTE = "a route";

    private static final Logger LOG = LoggerFactory.getLogger(JobRegistry.class);

    private final FeatureCounters counters;
    private final Map<String, List<OwnedJob>> jobs = new ConcurrentSkipListMap<>();
    private final AtomicReference<CompletableFuture<?>> needed =
            new AtomicReference<>(CompletableFuture.completedFuture(null));
    private volatile Consumer<String> listener = _ -> {};

    private record OwnedJob(ScheduledJob job, @Nullable String owner) {}

    JobRegistry(FeatureCounters counters) {
        this.counters = counters;
    }

    /** The listener learns the name of each job that is added. Call this before the first one. */
    public void setListener(Consumer<String> listener) {
        this.listener = listener;
    }

    /** Starts the counters of a job at zero. */
    public void prepare(String name) {
        counters.prepare(name, Event.TICK_RAN, Event.TICK_FAILED, Event.TICK_DROPPED, Event.MARK_UNWRITTEN);
    }

    /** Counts the ticks of a job. */
    public void count(ScheduledJob job) {
        String name = job.status().name();
        prepare(name);
        job.addListener(event -> counters.count(
                switch (event) {
                    case RAN -> Event.TICK_RAN;
                    case FAILED -> Event.TICK_FAILED;
                    case DROPPED -> Event.TICK_DROPPED;
                    case UNWRITTEN -> Event.MARK_UNWRITTEN;
                },
                name));
    }

    /**
     * Shows a job to the operators. The owner is the code that declares it, and has to remove it. Without one, a later
     * job of its name replaces it.
     */
    public void add(ScheduledJob job, @Nullable String owner) {
        String name = job.status().name();
        List<String> owners = owners(jobs.merge(
                name,
                List.of(new OwnedJob(job, owner)),
                (present, added) -> Stream.concat(
                                added.stream(), present.stream().filter(entry -> entry.owner() != null))
                        .toList()));
        // Report only a clash with a route. The starter checks the names of its methods itself, because their engine
        // may be the application's own.
        if (owners.size() > 1 && owners.contains(ROUTE)) {
            LOG.error(
                    "The job '{}' is declared by {}. When both are due, only one of them runs. Give each a name of its own. A new name forgets the finished ticks, and a rolling deployment would run the job under both names, so stop all members first.",
                    name,
                    String.join(" and by ", owners));
        }
        listener.accept(name);
    }

    private static List<String> owners(List<OwnedJob> entries) {
        return entries.stream()
                .map(OwnedJob::owner)
                .filter(Objects::nonNull)
                .sorted()
                .toList();
    }

    public void remove(ScheduledJob job) {
        jobs.computeIfPresent(job.status().name(), (_, entries) -> {
            List<OwnedJob> others =
                    entries.stream().filter(entry -> !entry.job().equals(job)).toList();
            return others.isEmpty() ? null : others;
        });
    }

    public Optional<ScheduledJob> find(String name) {
        return Optional.ofNullable(jobs.get(name))
                .map(entries -> entries.getFirst().job());
    }

    /** Whether a job of this name runs on this member, even without its lock. */
    public boolean isRunningHere(String name) {
        return jobs.getOrDefault(name, List.of()).stream()
                .anyMatch(entry -> entry.job().isRunningHere());
    }

    /** Reads local state only. */
    public List<JobStatus> statuses() {
        return jobs.values().stream()
                .map(entries -> entries.getFirst().job().status())
                .toList();
    }

    /** Returns the owners of each name that has more than one. */
    public Map<String, List<String>> duplicates() {
        Map<String, List<String>> shared = new TreeMap<>();
        jobs.forEach((name, entries) -> shared.put(name, owners(entries)));
        shared.values().removeIf(owners -> owners.size() < 2);
        return shared;
    }

    /** Keeps the engine open for runs that outlast Camel. */
    @SuppressWarnings("FutureReturnValueIgnored") // the field keeps it
    public void keepEngineUntil(CompletionStage<?> end) {
        needed.updateAndGet(earlier -> CompletableFuture.allOf(earlier, end.toCompletableFuture()));
    }

    /** Closes the engine now, or on the thread that ends the last {@link #keepEngineUntil}. */
    @SuppressWarnings("FutureReturnValueIgnored") // the engine logs what it cannot release
    void whenUnneeded(Runnable close) {
        CompletableFuture<?> end = Objects.requireNonNull(needed.get());
        if (end.isDone()) {
            close.run();
        } else {
            LOG.info("The engine stays open after Camel has stopped, because a scheduled job still runs.");
            end.whenComplete((_, _) -> close.run());
        }
    }
}
