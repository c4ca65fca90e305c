// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import io.camelredlock.core.spi.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.camel.CamelContext;
import org.apache.camel.Route;
import org.apache.camel.Service;
import org.apache.camel.StatefulService;
import org.apache.camel.spi.ShutdownPrepared;
import org.apache.camel.spi.ShutdownStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Answers whether Camel is stopping a route, so that we do not restart its consumer, or keep its exchanges waiting,
 * during that stop. The state of the consumer does not tell: a throttling policy suspends it too, or stops it if it
 * cannot be suspended, and a deferred consumer runs until the last exchange has ended. Only the services of a route
 * hear of a stop before Camel waits for the exchanges, so each route gets one that listens.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
public enum RouteStopState {

    /** Camel waits for no exchange, although a route policy may have paused the consumer. */
    RUNNING,

    /** Camel has suspended the consumer, and waits for the exchanges without harming them. */
    SUSPENDED,

    /** Camel stops the route or has stopped it, and may cut its exchanges short. */
    STOPPING;

    /** Sets the clock that times the stops of all routes. Call this when an engine opens. */
    public static void useClock(CamelContext context, Ticker clock) {
        context.getCamelContextExtension().addContextPlugin(Ticker.class, clock);
    }

    /**
     * Adds a service to the route that notices its stop. Call this before each start of the consumer, which Camel also
     * starts again if it aborts a stop.
     */
    public static void watch(Route route) {
        Listener known = serviceOf(route, Listener.class);
        if (known != null) {
            known.isStopAsked = false;
            known.isSuspending = false;
            known.sinceStop = null;
            known.untilResumed = RUNNING;
        } else {
            // Camel prepares the services in their order, and those behind the consumer may block.
            List<Service> services = route.getServices();
            services.add(Math.max(0, services.indexOf(route.getConsumer())), new Listener(route));
        }
    }

    /**
     * Returns the state of the route. One that started before anybody watched it counts as stopping whenever its
     * consumer does not run.
     */
    public static RouteStopState of(Route route) {
        Listener listener = serviceOf(route, Listener.class);
        if (listener == null) {
            return consumes(route) ? RUNNING : STOPPING;
        }
        return listener.state();
    }

    /** Whether the route stops, or will because its context does. Its consumer may still take new messages. */
    public static boolean isDue(Route route) {
        CamelContext context = route.getCamelContext();
        return context.isStopping() || context.isStopped() || of(route) == STOPPING;
    }

    /** Says whether the route's leader has stepped down, and so waits for its work only as long as a stop would. */
    public static void setFinalDrain(Route route, boolean isFinal) {
        Listener listener = serviceOf(route, Listener.class);
        if (listener != null) {
            listener.isInFinalDrain = isFinal;
            listener.updateStop();
        }
    }

    /**
     * Returns for how long Camel or a {@linkplain #setFinalDrain final drain} has been waiting for the exchanges of the
     * route, which it will cut off at the shutdown time-out. Empty unless a stop {@linkplain #isDue is due}, or a
     * suspension or such a drain runs.
     */
    public static Optional<Duration> timeInStop(Route route) {
        return Optional.ofNullable(serviceOf(route, Listener.class))
                .map(Listener::waitOfCamel)
                .map(Moment::elapsed);
    }

    /** Whether a stop or a suspension of the route waits no longer for its exchanges. */
    public static boolean hasTimedOut(Route route) {
        Listener listener = serviceOf(route, Listener.class);
        ShutdownStrategy shutdown = route.getCamelContext().getShutdownStrategy();
        long timeoutNanos = shutdown.getTimeUnit().toNanos(shutdown.getTimeout());
        return rejectsSteps(route)
                || (listener != null && listener.isForced())
                || timeInStop(route)
                        .filter(time -> time.toNanos() >= timeoutNanos)
                        .isPresent();
    }

    /** Whether Camel or a route policy stops the consumer or has stopped it. */
    public static boolean closesConsumer(Route route) {
        return isDown(route.getConsumer());
    }

    /** Whether Camel would reject the next step. Whoever stops a consumer stops the steps of its route with it. */
    public static boolean rejectsSteps(Route route) {
        return isDown(route.getProcessor());
    }

    private static boolean isDown(@Nullable Object service) {
        return service instanceof StatefulService known && (known.isStopping() || known.isStopped());
    }

    private static boolean consumes(Route route) {
        return !(route.getConsumer() instanceof StatefulService known) || known.isStarted() || known.isStarting();
    }

    public static <T> @Nullable T serviceOf(Route route, Class<T> type) {
        for (Object service : route.getServices().toArray()) { // a copy, because a restart refills the list
            if (type.isInstance(service)) {
                return type.cast(service);
            }
        }
        return null;
    }

    private record Moment(Ticker clock, long nanos) {

        static @Nullable Moment now(Route route) {
            Ticker clock = route.getCamelContext().getCamelContextExtension().getContextPlugin(Ticker.class);
            return clock == null ? null : new Moment(clock, clock.nanosNotAhead());
        }

        Duration elapsed() {
            return Duration.ofNanos(clock.nanosNotAhead() - nanos);
        }
    }

    private static final class Listener implements Service, ShutdownPrepared {

        private final Route route;
        private volatile boolean isStopAsked;
        private volatile boolean isInFinalDrain;

        /** When the stop or the suspension began. Without an engine at that time, it is when a waiter first saw it. */
        private volatile @Nullable Moment sinceStop;

        private volatile @Nullable Moment sinceSuspension;

        /** Whether a suspension waits while the consumer still runs, as that of {@code seda:} does. */
        private volatile boolean isSuspending;

        /**
         * The state that a suspension or a forced stop has put the route in. Camel tells no service that it resumes a
         * route, so this lasts until the consumer is seen to run.
         */
        private volatile RouteStopState untilResumed = RUNNING;

        Listener(Route route) {
            this.route = route;
        }

        @Override
        public void prepareShutdown(boolean suspendOnly, boolean forced) {
            if (forced) {
                untilResumed = STOPPING; // Camel also forces a suspension that has timed out
                isSuspending = false;
            } else if (suspendOnly && route.supportsSuspension()) {
                sinceSuspension = Moment.now(route);
                untilResumed = SUSPENDED;
                isSuspending = consumes(route); // Camel calls again once it has suspended the consumer
            } else {
                isStopAsked = true;
                updateStop();
            }
        }

        void updateStop() {
            if (!isInFinalDrain && !isDue(route)) {
                sinceStop = null;
            } else if (sinceStop == null) {
                sinceStop = Moment.now(route);
            }
        }

        @Nullable
        Moment waitOfCamel() {
            updateStop();
            if (sinceStop != null || !(isSuspending || state() == SUSPENDED)) {
                return sinceStop;
            }
            if (sinceSuspension == null) {
                sinceSuspension = Moment.now(route);
            }
            return sinceSuspension;
        }

        boolean isForced() {
            return untilResumed == STOPPING && !consumes(route);
        }

        RouteStopState state() {
            if (untilResumed != RUNNING && consumes(route)) {
                untilResumed = RUNNING;
            }
            return isStopAsked ? STOPPING : untilResumed;
        }

        @Override
        public void start() {}

        @Override
        public void stop() {}
    }
}
