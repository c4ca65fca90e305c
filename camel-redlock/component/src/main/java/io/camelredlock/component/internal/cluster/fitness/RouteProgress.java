// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.fitness;

import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.component.internal.support.camel.ProtectedExchangeProperty;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.support.ScheduledPollConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Notices that a route with {@code resignWhenStuck} is busy and finishes nothing, so that {@link LeaderFitness} can let
 * another member lead. Work that hangs from an earlier term does not count, or a lone member would resign for ever.
 * Thread-safe, but only one thread at a time may call {@link #look}.
 */
public final class RouteProgress {

    private record Poll(ScheduledPollConsumer consumer, long number) {}

    /** The present work of the route. Any change is progress. */
    private record Work(
            long term, long endedExchanges, @Nullable Poll poll) {}

    private static final long SHORTEST_LIMIT_MILLIS = 1_000;
    private static final String NAME = "CamelRedlockProgress";

    /** The watched routes that an exchange, or its original, has entered. */
    private static final ProtectedExchangeProperty<List<RouteProgress>> ENTERED = new ProtectedExchangeProperty<>(NAME);

    private final Route route;
    private final long limitMillis;
    private final Map<Exchange, Long> termsOfRunning = new ConcurrentHashMap<>();
    private final AtomicLong ended = new AtomicLong();
    private final AtomicBoolean wasHeldBack = new AtomicBoolean();
    private @Nullable Poll lastPoll;
    private long termOfLastPoll;
    private @Nullable Work lastWork;
    private long lastLookNanos;
    private long stuckNanos;

    private RouteProgress(Route route, long limitMillis) {
        this.route = route;
        this.limitMillis = limitMillis;
    }

    public static long checkLimit(long millis) {
        if (millis != 0 && millis < SHORTEST_LIMIT_MILLIS) {
            throw new IllegalArgumentException("resignWhenStuck " + millis + " must be 0 or at least "
                    + SHORTEST_LIMIT_MILLIS + " ms, and should exceed the longest exchange of the route");
        }
        return millis;
    }

    /** Call this before the route starts. */
    public static void attachTo(Route route, long limitMillis) {
        route.getProperties().put(NAME, new RouteProgress(route, limitMillis));
    }

    /** Empty unless the route has the option. */
    public static Optional<RouteProgress> of(Route route) {
        return Optional.ofNullable((RouteProgress) route.getProperties().get(NAME));
    }

    /**
     * Returns an action that tells the exchange's routes that they are not stuck, but wait for Redis. Run it several
     * times a second while an outage holds the exchange back.
     */
    public static Runnable excuseOf(Exchange exchange) {
        List<RouteProgress> entered = ENTERED.getOrDefault(exchange, List.of());
        return () -> entered.forEach(progress -> progress.wasHeldBack.set(true));
    }

    public void begin(Exchange exchange, long term) {
        termsOfRunning.put(exchange, term);
        ENTERED.set(
                exchange,
                Stream.concat(ENTERED.getOrDefault(exchange, List.of()).stream(), Stream.of(this))
                        .distinct()
                        .toList());
    }

    public void end(Exchange exchange) {
        if (termsOfRunning.remove(exchange) != null) {
            ended.incrementAndGet();
        }
    }

    /**
     * Returns true each time that the route has made no progress for a whole limit. Time without a quorum, or in which
     * an outage has held an exchange back, does not count.
     */
    boolean look(long term, boolean hasQuorum, long nowNanos) {
        Work work = workOf(term);
        boolean isExcused = wasHeldBack.getAndSet(false) || !hasQuorum;
        if (work == null || !work.equals(lastWork)) {
            stuckNanos = 0;
        } else if (!isExcused) {
            stuckNanos += nowNanos - lastLookNanos;
        }
        boolean isStuck = TimeUnit.NANOSECONDS.toMillis(stuckNanos) >= limitMillis;
        lastWork = isStuck ? null : work;
        lastLookNanos = nowNanos;
        return isStuck;
    }

    private @Nullable Work workOf(long term) {
        Poll poll = MasterRouteShutdown.consumerOf(route) instanceof ScheduledPollConsumer poller && poller.isPolling()
                ? new Poll(poller, poller.getCounter())
                : null;
        if (!Objects.equals(poll, lastPoll)) {
            lastPoll = poll;
            termOfLastPoll = term;
        }
        // Camel does not tell a stopped policy of the end of an exchange, so its own count must agree.
        if (termsOfRunning.containsValue(term)
                && route.getCamelContext().getInflightRepository().size(route.getRouteId()) > 0) {
            return new Work(term, ended.get(), null);
        }
        return poll != null && termOfLastPoll == term ? new Work(term, ended.get(), poll) : null;
    }

    String describeHang() {
        return "route " + SafeText.line(route.getRouteId()) + " is stuck: it has finished nothing for " + limitMillis
                + " ms (resignWhenStuck)";
    }
}
