// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.engine;

import io.camelredlock.component.internal.engine.Counters.Event;
import io.camelredlock.core.recipes.JobStatus;
import io.camelredlock.core.recipes.ScheduledJob;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/** The scheduled jobs on one engine, for its meters and its operators. Thread-safe. */
public final class Jobs {

    private final Counters counters;
    private final Map<String, ScheduledJob> jobs = new ConcurrentSkipListMap<>();
    private volatile Consumer<String> listener = name -> {};

    Jobs(Counters counters) {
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

    /** Shows a job to the operators. */
    public void add(ScheduledJob job) {
        jobs.put(job.status().name(), job);
        listener.accept(job.status().name());
    }

    public void remove(ScheduledJob job) {
        jobs.remove(job.status().name(), job);
    }

    public Optional<ScheduledJob> find(String name) {
        return Optional.ofNullable(jobs.get(name));
    }

    /** Reads local state only. */
    public List<JobStatus> statuses() {
        return jobs.values().stream().map(ScheduledJob::status).toList();
    }
}
