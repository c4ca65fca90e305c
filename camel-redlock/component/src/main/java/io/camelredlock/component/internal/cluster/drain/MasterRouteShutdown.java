// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.camel.RouteStopState;
import io.camelredlock.component.internal.support.engine.CoalescingTask;
import io.camelredlock.component.internal.support.engine.GracefulStop;
import io.camelredlock.component.internal.support.routes.UnawaitedWork;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.apache.camel.CamelContext;
import org.apache.camel.Consumer;
import org.apache.camel.Route;
import org.apache.camel.Service;
import org.apache.camel.ShutdownRunningTask;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.spi.InflightRepository;
import org.apache.camel.spi.ShutdownAware;
import org.apache.camel.support.ScheduledPollConsumer;
import org.apache.camel.support.service.ServiceHelper;
import org.jspecify.annotations.Nullable;

/**
 * Lets a {@code master:} route finish its work like any other route. Camel's shutdown does not see the real consumer,
 * the {@link MasterDelegate delegate}, so this service of the route shuts that down as Camel would. Thread-safe.
 */
public final class MasterRouteShutdown implements Service, ShutdownAware {

    /**
     * The longest wait for a poller to acknowledge its item. Camel's own stop leaves it no more time, because that
     * looks at its exchanges once a second.
     */
    private static final Duration WAIT_FOR_ACKNOWLEDGEMENT = Duration.ofSeconds(1);

    private static final Duration WAIT_FOR_LOGIN = Duration.ofSeconds(20);

    private final Route route;
    private final LongSupplier clock;
    private final Consumer master;
    private final RouteInputGate input;
    private final MasterDelegate delegate;
    private final AtomicBoolean mayStopDelegate = new AtomicBoolean();
    private final CoalescingTask stopOfDelegate =
            new CoalescingTask("stop the consumer of a master: route", this::stopUnlessNeeded);

    private volatile @Nullable Long drainedNanos;
    private volatile @Nullable Long loginDeadlineNanos;
    private volatile boolean mayAwaitAcknowledgement;

    private MasterRouteShutdown(Route route, LongSupplier clock, SkippedTickWarning ticks) {
        this.route = route;
        this.clock = clock;
        this.master = route.getConsumer();
        this.delegate = (MasterDelegate) master;
        this.input = new RouteInputGate(route, delegate::connectedDelegate, Optional.of(ticks));
    }

    /**
     * Adds this service to the route, or resets it. Call this before each start of the route's consumer, which Camel
     * also starts again if it aborts a stop.
     */
    public static void attachTo(Route route, LongSupplier clock, SkippedTickWarning ticks) {
        MasterRouteShutdown attached = of(route).orElseGet(() -> addTo(route, clock, ticks));
        attached.loginDeadlineNanos = null;
        attached.input.setStopping(false);
    }

    /**
     * Adds this object to the route's services, right behind the consumer. Camel prepares them for a stop in their
     * order, and the input must close before an aggregator completes.
     */
    private static MasterRouteShutdown addTo(Route route, LongSupplier clock, SkippedTickWarning ticks) {
        MasterRouteShutdown added = new MasterRouteShutdown(route, clock, ticks);
        route.getServices().add(route.getServices().indexOf(route.getConsumer()) + 1, added);
        return added;
    }

    public static Optional<MasterRouteShutdown> of(Route route) {
        return Optional.ofNullable(RouteStopState.serviceOf(route, MasterRouteShutdown.class));
    }

    /** Returns the delegate, or null while there is none. */
    public static @Nullable Consumer delegateOf(Route route) {
        return MasterDelegate.of(route).map(MasterDelegate::delegate).orElse(null);
    }

    /**
     * Returns the consumer that really reads the source of a route. Null behind {@code master:} while there is none,
     * and if that belongs to another kind of cluster service.
     */
    public static @Nullable Object consumerOf(Route route) {
        return RouteNamespaces.isMaster(route) ? delegateOf(route) : route.getConsumer();
    }

    public static boolean isConnecting(Route route) {
        return MasterDelegate.of(route).filter(MasterDelegate::isConnecting).isPresent();
    }

    /**
     * Whether the last stop or drain could not close the route's input, because its delegate can neither be suspended
     * nor stop first.
     */
    public static boolean wasDelegateLeftOpen(Route route) {
        return of(route).filter(known -> known.input.wasLeftOpen()).isPresent();
    }

    /** Returns the view of a started route, or null. */
    public static @Nullable CamelClusterView viewOf(Route route) {
        return MasterDelegate.of(route).map(MasterDelegate::view).orElse(null);
    }

    /**
     * Whether the route runs under this view. Comparing names would not do, because another cluster service may have a
     * namespace of the same name.
     */
    @SuppressWarnings("ReferenceEquality")
    public boolean runsUnder(CamelClusterView view) {
        return ServiceHelper.isStarted(master) && viewOf(route) == view;
    }

    RouteInputGate input() {
        return input;
    }

    public EarlyConsumerStop earlyStop() {
        return input.earlyStop();
    }

    boolean isConnecting() {
        return delegate.isConnecting();
    }

    /** Whether a delegate has a connection, or is about to open one. */
    boolean isConnected() {
        return delegate.isConnecting() || !delegate.isDisconnected();
    }

    /** Whether a stop or a drain has closed the input. */
    public boolean isClosing() {
        return input.isClosing();
    }

    /** Closes a new delegate if a stop or a drain has begun during its login. */
    public void delegateStarted() {
        input.adjust();
    }

    /** Whether Camel stops the route's consumer or has stopped it. */
    boolean isDown() {
        return !ServiceHelper.isStarted(master) && !ServiceHelper.isSuspended(master);
    }

    /** Closes the input of the route, because its context stops. */
    public void contextStops() {
        input.contextStops();
        drainedNanos = null;
        mayStopDelegate.set(true);
    }

    /**
     * Begins to stop the suspended delegate of a drained route, if the context stops. Its consumer then hears of no
     * loss, and Camel would stop the delegate only when the routes of all namespaces have drained.
     */
    void stopDelegate(Executor threads, long nowNanos) {
        if (mayStopDelegate.get()) {
            long since = Objects.requireNonNullElse(drainedNanos, nowNanos);
            drainedNanos = since;
            mayAwaitAcknowledgement = nowNanos - since < WAIT_FOR_ACKNOWLEDGEMENT.toNanos();
            stopOfDelegate.signal(threads);
        }
    }

    /**
     * Stops the suspended delegate, unless it is a poller that may still acknowledge its item. It may do that in its
     * poll, or in a completion behind a queue, which only the count of the whole context shows. The wait is short,
     * because the poll may also be idle, and the counted work may need a reply from the next leader.
     */
    private void stopUnlessNeeded() {
        InflightRepository running = route.getCamelContext().getInflightRepository();
        boolean isNeeded = mayAwaitAcknowledgement
                && delegateOf(route) instanceof ScheduledPollConsumer poller
                && (poller.isPolling() || (running.size() > 0 && UnawaitedWork.isShownBy(route)));
        if (!isNeeded && mayStopDelegate.getAndSet(false) && ServiceHelper.isSuspended(delegate.delegate())) {
            ServiceHelper.stopService(delegate.delegate());
        }
    }

    /**
     * Closes the input as Camel begins to stop the route. It stops the consumer at once on a follower, and if the
     * delegate can neither be suspended nor stop first.
     */
    @Override
    public void prepareShutdown(boolean suspendOnly, boolean forced) {
        input.setStopping(true);
        if (delegate.isConnecting()) {
            delegate.awaitConnection(
                    Objects.requireNonNullElseGet(loginDeadlineNanos, this::beginWaitForLogins) - clock.getAsLong());
        }
        if (!input.canFinish()) {
            master.stop();
        }
    }

    /**
     * Returns the deadline for delegates that are still logging in. All routes of a stopping context share it: Camel
     * prepares them one by one, so a wait for each login could leave no time for their exchanges.
     */
    private long beginWaitForLogins() {
        CamelContext context = route.getCamelContext();
        Duration half = GracefulStop.shutdownTimeout(context).dividedBy(2);
        long deadline = clock.getAsLong()
                + Collections.min(List.of(WAIT_FOR_LOGIN, half)).toNanos();
        if (context.isStopping() || context.isSuspending()) {
            context.getRoutes().forEach(each -> of(each).ifPresent(other -> other.loginDeadlineNanos = deadline));
        }
        return deadline;
    }

    /** Camel's shutdown polls this until it returns 0. */
    @Override
    public int getPendingExchangesSize() {
        if (RouteStopState.isDue(route) && input.isFinishing()) {
            input.advance();
        }
        return input.unfinished();
    }

    @Override
    public boolean deferShutdown(ShutdownRunningTask task) {
        return true;
    }

    @Override
    public void start() {}

    @Override
    public void stop() {}
}
