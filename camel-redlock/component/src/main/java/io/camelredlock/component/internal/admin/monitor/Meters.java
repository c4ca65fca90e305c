// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import io.camelredlock.component.internal.support.engine.FeatureCounters;
import io.camelredlock.component.internal.support.engine.JobRegistry;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.services.Pauses;
import io.camelredlock.core.spi.Metrics;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** The base of an engine's meters, which does nothing. It stands in if Micrometer is absent. Thread-safe. */
public class Meters implements Metrics {

    private final Map<TakeoverCause, Long> pending = new ConcurrentHashMap<>();

    Meters() {}

    @Override
    public void takeoverPending(TakeoverCause cause) {
        pending.merge(cause, 1L, Long::sum);
    }

    long pending(TakeoverCause cause) {
        return pending.getOrDefault(cause, 0L);
    }

    long pending() {
        return pending.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Registers the gauges of the engine. */
    void watch(Redlock redlock) {}

    /** Registers the meters of held-back exchanges, and those of each later counter and job. */
    void watch(FeatureCounters counters, JobRegistry jobs) {}

    /** Registers the meters of a namespace. */
    public void watch(
            String namespace,
            BooleanSupplier leads,
            IntSupplier transitions,
            IntSupplier idleRoutes,
            IntSupplier failingRoutes) {}

    /** Registers the gauge of how many namespaces this member should lead. */
    public void watchShare(IntSupplier share) {}

    /** Registers the meters of {@code clusterActions}. Call this before the first namespace or job. */
    public void watchPauses(Pauses pauses) {}

    /** Removes all meters from the registry. */
    void close() {}

    /** The spelling of a constant in tags and details. */
    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
