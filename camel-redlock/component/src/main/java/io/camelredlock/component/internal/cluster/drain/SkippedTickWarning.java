// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.apache.camel.Route;
import org.apache.camel.support.DefaultConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of a cron tick that fell due while a drain had closed its {@code master:} route. The next leader's schedule
 * begins with its term, so no member runs that tick. Thread-safe.
 *
 * <p>It notes the next tick when the consumer is closed, because that consumer is gone by the end of
 * the drain. It warns only at that end, or when the drain is called off, because the tick is not lost before then.
 */
public final class SkippedTickWarning {

    /** Reads a consumer's schedule. It is passed in, because this package may not use the package {@code schedule}. */
    @FunctionalInterface
    public interface CronTimes {

        /** Returns the first fire time after the given one; empty unless the consumer follows a cron schedule. */
        Optional<Instant> next(Route route, DefaultConsumer consumer, Instant after);
    }

    private static final Logger LOG = LoggerFactory.getLogger(SkippedTickWarning.class);

    private final Route route;
    private final CronTimes times;
    private final LongSupplier wallMillis;
    private final AtomicReference<@Nullable Instant> nextTick = new AtomicReference<>();
    private volatile boolean isPause;

    /** The clock returns 0 while the engine is closed. */
    public SkippedTickWarning(Route route, CronTimes times, LongSupplier wallMillis) {
        this.route = route;
        this.times = times;
        this.wallMillis = wallMillis;
    }

    /**
     * Notes whether the drain is for a pause. That gets no warning, because an operator who pauses a namespace wants
     * its ticks to be skipped.
     */
    void drainBegan(boolean isPause) {
        this.isPause = isPause;
    }

    /** Notes the first tick that the consumer will not fire. */
    void closed(@Nullable Object consumer) {
        long now = wallMillis.getAsLong();
        try {
            if (now > 0 && consumer instanceof DefaultConsumer scheduler) {
                nextTick.set(
                        times.next(route, scheduler, Instant.ofEpochMilli(now)).orElse(null));
            }
        } catch (RuntimeException | LinkageError unreadable) { // A warning must not disturb the drain.
            LOG.warn(
                    "Cannot read the schedule of route '{}', so this member cannot tell whether it skips a tick while"
                            + " it gives up the leadership",
                    route.getRouteId(),
                    unreadable);
        }
    }

    /**
     * Warns of a tick that fell due before the drain was called off. The {@code quartz:} consumer needs no warning,
     * because it then fires late by itself. A poller on a cron schedule does not.
     */
    void resumed() {
        if (!EndpointInspector.isOf(route.getEndpoint(), "quartz")) {
            drainEnded(true);
        }
    }

    /** Drops the note of a drain that never ended, because its lease was lost. */
    void forget() {
        nextTick.set(null);
    }

    /**
     * Warns if the noted tick has fallen due. Without the lease, this member cannot know whether another has led at the
     * time of the tick, and the warning says so.
     */
    void drainEnded(boolean holdsLease) {
        Instant tick = nextTick.getAndSet(null);
        if (tick != null && !isPause && tick.toEpochMilli() <= wallMillis.getAsLong()) {
            LOG.warn(
                    "Route '{}' skipped its tick of {}, and any since, while this member was giving up the leadership. {}"
                            + " To lose no more ticks, remove master:, and begin the route with a step to"
                            + " redlock:NAME?operation=oncePerTick",
                    route.getRouteId(),
                    tick,
                    holdsLease
                            ? "No member makes up for that."
                            : "The lease has ended meanwhile, so check whether the next leader ran the job.");
        }
    }
}
