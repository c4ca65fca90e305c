// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.fitness;

import io.camelredlock.component.internal.admin.monitor.FailingRoute;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.component.internal.cluster.fitness.FailureSigns.Sign;
import io.camelredlock.core.RedlockException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.apache.camel.Route;
import org.apache.camel.StatefulService;
import org.apache.camel.support.ScheduledPollConsumer;
import org.apache.camel.support.service.ServiceHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures for how long the consumer of one route has been failing in one term, by its {@link FailureSigns}, so that
 * {@link LeaderFitness} can report the route and hand the namespace over. A failure lasts from its first sign to its
 * latest <i>new</i> one. Camel keeps the error of a poll until the next poll has ended, so a single failure of an
 * hourly poll would otherwise look like an hour of failures. Not thread-safe.
 */
final class ConsumerWatch {

    private static final Logger LOG = LoggerFactory.getLogger(ConsumerWatch.class);

    private final Route route;
    private final ConsumerEvents events;
    private final InstantSource wallClock;
    private final long healthPeriodNanos;
    private @Nullable Object consumer;
    private @Nullable Sign sign;
    private Instant since = Instant.EPOCH;
    private long firstNanos;
    private long latestNanos;
    private long endedPolls;
    private long lastDeliveringPoll;
    private @Nullable Sign ofPoll;
    private @Nullable Sign ofHealth;
    private long nextHealthNanos;

    /** The watch calls the consumer's health check only once in each {@code healthPeriod}, because it may be costly. */
    ConsumerWatch(Route route, Duration healthPeriod, long nowNanos, InstantSource wallClock) {
        this.route = route;
        this.wallClock = wallClock;
        this.events = ConsumerEvents.of(route);
        this.healthPeriodNanos = healthPeriod.toNanos();
        this.nextHealthNanos = nowNanos + healthPeriodNanos;
    }

    Optional<FailingRoute> failure() {
        return Optional.ofNullable(sign)
                .map(seen -> new FailingRoute(
                        route.getRouteId(),
                        since,
                        ErrorText.of(
                                seen.problem(),
                                seen.error(),
                                route.getEndpoint().getEndpointUri())));
    }

    long failedNanos() {
        return sign == null ? 0 : latestNanos - firstNanos;
    }

    /** Asks the consumer, which may block. */
    void look(long nowNanos) {
        try {
            read(nowNanos);
        } catch (RuntimeException | LinkageError unreadable) {
            LOG.debug("Cannot read the state of route {}, so it counts as working", route.getRouteId(), unreadable);
            sign = null;
        }
    }

    /** Keeps what happened in this term out of the next one. */
    void close() {
        events.takeDelivery();
    }

    @SuppressWarnings("ReferenceEquality")
    private void read(long now) {
        Object present = MasterRouteShutdown.consumerOf(route);
        if (present != consumer) {
            consumer = present;
            endedPolls = 0;
            lastDeliveringPoll = 0;
            ofPoll = null;
            ofHealth = null;
        }
        if (present == null || ServiceHelper.isStopped(present)) {
            note(FailureSigns.ofStart(route), true, now);
        } else if (present instanceof StatefulService service && service.isStarting()) {
            note(FailureSigns.ofStart(route), false, now); // this attempt may yet succeed
        } else if (ServiceHelper.isStarted(present) && ServiceHelper.isStarted(route.getConsumer())) {
            readStarted(present, now);
        } else {
            sign = null;
        }
    }

    private void readStarted(Object started, long now) {
        if (now - nextHealthNanos >= 0) {
            nextHealthNanos = now + healthPeriodNanos;
            ofHealth = null; // in case that the check throws
            ofHealth = FailureSigns.ofHealthCheck(started);
        }
        Sign fatal = FailureSigns.ofFatalError(started);
        if (fatal != null || ofHealth != null) {
            note(fatal != null ? fatal : ofHealth, true, now);
        } else if (started instanceof ScheduledPollConsumer poller) {
            readPolls(poller, now);
        } else {
            note(FailureSigns.ofBroker(started), true, now);
        }
    }

    private void readPolls(ScheduledPollConsumer poller, long now) {
        long begun = poller.getCounter();
        long ended = poller.isPolling() ? begun - 1 : begun;
        boolean isNew = ended > endedPolls;
        endedPolls = Math.max(ended, endedPolls);
        if (events.takeDelivery()) {
            lastDeliveringPoll = poller.getCounter();
        }
        if (endedPolls <= lastDeliveringPoll) {
            ofPoll = null; // A transacted sql: or jpa: poll throws when its exchange fails, although the source works.
        } else if (poller.getErrorCounter() > 0 || poller.getSuccessCounter() > 0) { // a back-off resets both
            ofPoll = FailureSigns.ofLastPoll(poller);
        }
        Sign dead = FailureSigns.ofEndedPolling(poller);
        if (dead != null) {
            note(dead, true, now);
        } else {
            note(ofPoll != null ? ofPoll : FailureSigns.ofLogin(poller), isNew, now);
        }
    }

    private void note(@Nullable Sign seen, boolean isNew, long now) {
        if (seen == null || isOfRedis(seen.error())) {
            sign = null;
            return;
        }
        if (sign == null) {
            since = wallClock.instant();
            firstNanos = now;
        }
        if (sign == null || isNew) {
            latestNanos = now;
        }
        sign = seen;
    }

    /**
     * Whether the error comes from Redis. That is no failure of this member, because no other would fare better. A poll
     * may ask Redis, as that of a folder with our idempotent repository does.
     */
    private static boolean isOfRedis(@Nullable Throwable error) {
        return ErrorText.causesOf(error).stream().anyMatch(RedlockException.class::isInstance);
    }
}
