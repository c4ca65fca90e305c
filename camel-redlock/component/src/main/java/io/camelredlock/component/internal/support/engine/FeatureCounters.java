// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.engine;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Counts what jobs, repositories and namespaces do on one engine, such as ticks, duplicates and moves. The meters read
 * the counts here, so the features need not know Micrometer, which the application may lack. Thread-safe.
 */
public final class FeatureCounters {

    /** The counted events. Each event belongs to a name: that of a schedule, a repository or a namespace. */
    public enum Event {
        TICK_RAN,
        TICK_FAILED,
        TICK_DROPPED,
        DUPLICATE,
        MARK_UNWRITTEN,
        MOVE,
        /** A leader has handed over, because a route failed. */
        FAILING,
        /** A leader has resigned, because a route was stuck. */
        STUCK,
        /** An operator has made a leader abandon its namespace. */
        ABANDONED
    }

    /** Learns of each counter once, while it is still zero. */
    public interface Listener {
        void added(Event event, String name, LongSupplier count);
    }

    /**
     * The most names for each event; further ones count as {@link #OTHER_NAMES}. Names may come from messages, and each
     * costs a time series.
     */
    static final int MAX_NAMES = 1_000;

    static final String OTHER_NAMES = "(other)";

    private final Map<Event, Map<String, LongAdder>> counts = new EnumMap<>(Event.class);
    private final AtomicInteger heldBack = new AtomicInteger();
    private Listener listener = (_, _, _) -> {};

    FeatureCounters() {
        for (Event event : Event.values()) {
            counts.put(event, new ConcurrentHashMap<>());
        }
    }

    /** Call this before anything is counted. */
    public synchronized void setListener(Listener listener) {
        this.listener = listener;
    }

    /** The exchanges that an outage holds back now. */
    public AtomicInteger heldBack() {
        return heldBack;
    }

    /** Starts the counters at zero. Prometheus misses the first event of a counter that it has not seen before. */
    public void prepare(String name, Event... events) {
        for (Event event : events) {
            counter(event, name);
        }
    }

    public void count(Event event, String name) {
        counter(event, name).increment();
    }

    public long get(Event event, String name) {
        LongAdder count = namesOf(event).get(name);
        return count == null ? 0 : count.sum();
    }

    private LongAdder counter(Event event, String name) {
        LongAdder count = namesOf(event).get(name);
        return count != null ? count : add(event, name);
    }

    private synchronized LongAdder add(Event event, String wanted) {
        Map<String, LongAdder> names = namesOf(event);
        String name = names.size() < MAX_NAMES || names.containsKey(wanted) ? wanted : OTHER_NAMES;
        LongAdder count = names.get(name);
        if (count == null) {
            count = new LongAdder();
            names.put(name, count);
            listener.added(event, name, count::sum);
        }
        return count;
    }

    private Map<String, LongAdder> namesOf(Event event) {
        return counts.getOrDefault(event, Map.of());
    }
}
