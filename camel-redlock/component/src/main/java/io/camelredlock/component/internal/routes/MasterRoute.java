// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import java.util.Optional;
import java.util.stream.Stream;
import org.apache.camel.Consumer;
import org.apache.camel.Route;
import org.apache.camel.Service;
import org.apache.camel.ShutdownRoute;
import org.apache.camel.ShutdownRunningTask;
import org.apache.camel.Suspendable;
import org.apache.camel.SuspendableService;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.spi.ShutdownAware;
import org.apache.camel.support.service.ServiceHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a {@code master:} route finish its work like any other route. camel-master hides the real consumer, its delegate,
 * from Camel's shutdown, and stops all steps of the route along with it. The steps then reject running exchanges and
 * aggregated groups. This service of the route defers that stop, and shuts the delegate down as Camel would. Thread-safe.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
final class MasterRoute implements Service, ShutdownAware {

    private static final Logger LOG = LoggerFactory.getLogger(MasterRoute.class);
    private static final String MASTER_CONSUMER = "org.apache.camel.component.master.MasterConsumer";

    private final Route route;
    private final Consumer master;
    private final ShutdownRoute configured;
    private final HeldMessages held;

    private volatile boolean stopping;
    private volatile boolean givingUp;

    /** The delegate that has been asked to finish. */
    private volatile @Nullable Object finishing;

    /** Whether the work of that delegate will end. It may never end if the delegate cannot be suspended. */
    private volatile boolean waitsForWork;

    private MasterRoute(Route route) {
        this.route = route;
        this.master = route.getConsumer();
        this.configured = route.getShutdownRoute();
        this.held = new HeldMessages(route);
    }

    /** Called before each start of the route's consumer. Camel starts it again if it aborts a stop. */
    static void attachTo(Route route) {
        if (delegateOf(route) != PrivateFields.UNKNOWN) {
            MasterRoute attached = of(route).orElseGet(() -> addTo(route));
            attached.stopping = false;
            attached.adjustDelegate();
            route.setShutdownRoute(ShutdownRoute.Defer);
        }
    }

    /** Camel prepares the services in their order, and the input must close before an aggregator completes. */
    private static MasterRoute addTo(Route route) {
        MasterRoute added = new MasterRoute(route);
        route.getServices().add(route.getServices().indexOf(route.getConsumer()) + 1, added);
        return added;
    }

    static Optional<MasterRoute> of(Route route) {
        return Stream.of(route.getServices().toArray()) // a copy, because a restart of the route refills the list
                .filter(MasterRoute.class::isInstance)
                .map(MasterRoute.class::cast)
                .findFirst();
    }

    /** Returns the delegate, null while there is none, or {@link PrivateFields#UNKNOWN}. */
    static @Nullable Object delegateOf(Route route) {
        Consumer master = route.getConsumer();
        return master == null ? null : PrivateFields.read(master, MASTER_CONSUMER, "delegatedConsumer");
    }

    /** Compares views, because another cluster service may have a namespace of the same name. */
    @SuppressWarnings("ReferenceEquality")
    boolean runsUnder(CamelClusterView view) {
        return ServiceHelper.isStarted(master) && PrivateFields.read(master, MASTER_CONSUMER, "view") == view;
    }

    /** Takes effect at the next {@link #advance}. */
    void setGivingUp(boolean givingUp) {
        this.givingUp = givingUp;
    }

    /** Whether the present delegate has been asked to finish. */
    boolean isFinishing() {
        Object asked = finishing;
        return asked != null && asked == delegateOf(route);
    }

    /** Whether the delegate starts no more work. */
    boolean isSuspended() {
        return isFinishing() && ServiceHelper.isSuspended(finishing);
    }

    private boolean canFinish() {
        return isFinishing() && waitsForWork;
    }

    /** Counts the exchanges and messages that a stop of the delegate would lose; 0 unless it is finishing. */
    int unfinished() {
        return isFinishing() ? running() + held.count() : 0;
    }

    private int running() {
        if (!canFinish()) {
            return 0;
        }
        int pending = finishing instanceof ShutdownAware aware ? aware.getPendingExchangesSize() : 0;
        return pending + route.getCamelContext().getInflightRepository().size(route.getRouteId());
    }

    /** Suspends or resumes the delegate, and completes aggregators after the last exchange. May block. */
    void advance() {
        adjustDelegate();
        if (isFinishing() && running() == 0) {
            held.forceCompletion();
        }
    }

    private synchronized void adjustDelegate() {
        Object delegate = delegateOf(route);
        boolean wanted = stopping || givingUp;
        if (wanted && !isFinishing() && (ServiceHelper.isStarted(delegate) || ServiceHelper.isSuspended(delegate))) {
            finish(delegate);
        } else if (!wanted && isFinishing()) {
            resume(delegate);
        }
    }

    /**
     * A deferred delegate, such as that of {@code seda:}, keeps consuming, because other routes may feed it. The call of
     * {@code deferShutdown} also tells a polling consumer whether to complete its batch.
     */
    private void finish(@Nullable Object delegate) {
        boolean deferred = configured == ShutdownRoute.Defer
                || (delegate instanceof ShutdownAware aware && aware.deferShutdown(route.getShutdownRunningTask()));
        waitsForWork = deferred || (delegate instanceof Suspendable && suspend(delegate));
        finishing = delegate;
    }

    private boolean suspend(Object delegate) {
        try {
            ServiceHelper.suspendService(delegate);
            return true;
        } catch (RuntimeException failed) {
            LOG.warn(
                    "Cannot suspend the consumer of route {}; its running exchanges may fail",
                    route.getRouteId(),
                    failed);
            return false;
        }
    }

    private void resume(@Nullable Object delegate) {
        finishing = null;
        if (delegate instanceof ShutdownAware aware) {
            aware.prepareShutdown(true, false); // makes a polling consumer forget the shutdown
        }
        if (delegate instanceof SuspendableService suspended && suspended.isSuspended()) {
            suspended.resume();
        }
    }

    /** Closes the input of the route, because the route or its context stops. */
    void beginStop() {
        stopping = true;
        adjustDelegate();
    }

    /** Stops the consumer at once on a follower, and if the delegate cannot be suspended. */
    @Override
    public void prepareShutdown(boolean suspendOnly, boolean forced) {
        beginStop();
        if (!canFinish()) {
            master.stop();
        }
    }

    /** Camel's shutdown polls this until it returns 0. */
    @Override
    public int getPendingExchangesSize() {
        if (stopping && isFinishing()) {
            advance();
        }
        return unfinished();
    }

    @Override
    public boolean deferShutdown(ShutdownRunningTask task) {
        return true;
    }

    @Override
    public void start() {}

    /** Camel drops this service when it starts the route again. */
    @Override
    public void stop() {
        route.setShutdownRoute(configured);
    }
}
