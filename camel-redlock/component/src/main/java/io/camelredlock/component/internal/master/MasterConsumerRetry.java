// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.master;

import io.camelredlock.component.internal.camel.EndpointInspector;
import io.camelredlock.component.internal.camel.RouteStopState;
import io.camelredlock.component.internal.drain.MasterRouteShutdown;
import io.camelredlock.component.internal.fitness.ConsumerEvents;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.camel.Consumer;
import org.apache.camel.Route;
import org.apache.camel.StatefulService;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.component.master.MasterEndpoint;
import org.apache.camel.support.service.ServiceHelper;
import org.apache.camel.util.URISupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the consumer of one {@code master:} route again after it has failed to start, with growing pauses, for as long
 * as one term lasts. camel-master gives up after 5 s whatever its options say. No route controller steps in, because
 * the route itself has started. A consumer that was stopped for a drain starts without a pause when that drain is
 * called off.
 *
 * <p>If camel-master has created the consumer, this class starts that same object, so camel-master still stops it at
 * the end of the term. If not, camel-master hears of the leadership again, and makes a new attempt itself.
 *
 * <p>One thread at a time calls {@link #check}. Camel 4.22.1 retries too, but only {@code backOffMaxAttempts} times.
 */
public final class MasterConsumerRetry {

    /**
     * The leadership under which the consumer should run.
     *
     * @param takesWork whether the term lasts, and no drain has begun
     * @param holdsLease whether the term lasts, which it also does while it drains
     * @param remindMaster tells camel-master again that this member leads
     */
    public record LeaderTerm(
            CamelClusterView view, BooleanSupplier takesWork, BooleanSupplier holdsLease, Runnable remindMaster) {}

    private static final Logger LOG = LoggerFactory.getLogger(MasterConsumerRetry.class);

    /** The shortest pause before an attempt. It is longer than the second that camel-master waits before its own. */
    private static final long SHORTEST_PAUSE_MILLIS = 2_000;

    private static final long LONGEST_PAUSE_MILLIS = 30_000;

    private final Route route;
    private final LeaderTerm term;
    private int attempts;
    private long quietSinceNanos;
    private boolean warnedOfNoService;

    public MasterConsumerRetry(Route route, LeaderTerm term, long nowNanos) {
        this.route = route;
        this.term = term;
        this.quietSinceNanos = nowNanos;
    }

    /** Begins an attempt on one of the threads if the consumer has been down for a whole pause. */
    public void check(long nowNanos, Executor threads) {
        MasterRouteShutdown master = MasterRouteShutdown.of(route).orElse(null);
        Object delegate = MasterRouteShutdown.delegateOf(route);
        if (ServiceHelper.isStarted(delegate)) {
            attempts = 0;
            warnIfNotAttached(master);
        }
        boolean isDown = delegate == null || (delegate instanceof StatefulService consumer && consumer.isStopped());
        if (master == null || !isDown || isChanging(master) || !isWanted(master)) {
            quietSinceNanos = nowNanos;
        } else if ((attempts == 0 && master.earlyStop().hasClosed(delegate))
                || TimeUnit.NANOSECONDS.toMillis(nowNanos - quietSinceNanos) >= pauseMillis()) {
            quietSinceNanos = nowNanos;
            attempts++;
            long nextPause = pauseMillis();
            master.setRetrying(true); // before the attempt checks the term, so that it or a new drain sees the other
            threads.execute(() -> attempt(master, delegate, nextPause));
        }
    }

    private static boolean isChanging(MasterRouteShutdown master) {
        return master.isRetrying()
                || master.delegate().connectsUnseen()
                || master.earlyStop().isUnderWay();
    }

    private void warnIfNotAttached(@Nullable MasterRouteShutdown master) {
        if (master == null && !warnedOfNoService) {
            warnedOfNoService = true;
            LOG.warn(
                    "The master: route {} cannot finish its running exchanges at a stop or a move, because Camel did not"
                            + " let camel-redlock take part in its shutdown. Use a supported Camel release",
                    route.getRouteId());
        }
    }

    private MasterEndpoint endpoint() {
        return (MasterEndpoint) EndpointInspector.withoutInterceptors(route.getEndpoint());
    }

    private long pauseMillis() {
        return pauseMillis(endpoint().getComponent().getBackOffDelay(), attempts);
    }

    /**
     * Returns the pause before the next attempt: camel-master's backOffDelay, doubled with each attempt up to a limit.
     */
    static long pauseMillis(long backOffDelay, int attempts) {
        long first = Math.max(SHORTEST_PAUSE_MILLIS, backOffDelay);
        return Math.max(first, (long) Math.min(LONGEST_PAUSE_MILLIS, first * Math.pow(2, attempts)));
    }

    private boolean isWanted(MasterRouteShutdown master) {
        return term.takesWork.getAsBoolean() && master.runsUnder(term.view()) && !RouteStopState.isDue(route);
    }

    private void attempt(MasterRouteShutdown master, @Nullable Object delegate, long nextPause) {
        try {
            if (delegate instanceof Consumer consumer) {
                start(master, consumer);
            } else if (isWanted(master)) {
                term.remindMaster.run(); // camel-master logs the result
            }
        } catch (RuntimeException failed) {
            ConsumerEvents.of(route).setStartFailure(failed);
            LOG.warn(
                    "The consumer of route {} failed to start again, so the route does no work. This member tries"
                            + " again in {} ms. The cause is {}",
                    route.getRouteId(),
                    nextPause,
                    URISupport.sanitizeUri(failed.toString()));
            LOG.debug("The failed start of route {}", route.getRouteId(), failed);
        } finally {
            master.setRetrying(false);
        }
    }

    /**
     * Starts the consumer, which may take long. If camel-master has dropped it meanwhile, we stop it again, because
     * camel-master never would.
     */
    private void start(MasterRouteShutdown master, Consumer consumer) {
        if (isWanted(master)) {
            ServiceHelper.startService(endpoint().getEndpoint());
        }
        if (isWanted(master) && consumer.equals(MasterRouteShutdown.delegateOf(route))) {
            master.delegate().startForgottenSteps();
            consumer.start();
            if (term.holdsLease.getAsBoolean()
                    && master.runsUnder(term.view())
                    && consumer.equals(MasterRouteShutdown.delegateOf(route))) {
                LOG.info("The consumer of route {} has started after all", route.getRouteId());
            } else {
                consumer.stop();
            }
        }
    }
}
