// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import io.camelredlock.component.internal.engine.CamelEngine;
import io.camelredlock.component.internal.engine.CoalescingTask;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.spi.ShutdownStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the {@code master:} routes of a view finish their work when the member gives the leadership up. Until then the
 * view must not notify camel-master, which would stop the routes' steps at once. Thread-safe.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
public final class MasterDrain {

    private static final Logger LOG = LoggerFactory.getLogger(MasterDrain.class);
    private static final Duration PERIOD = Duration.ofMillis(20);

    /** camel-master starts a consumer one second after a gain, even if the leadership has ended since (CAMEL-24583). */
    private static final long CONSUMER_START_MILLIS = 2_000;

    private final CamelClusterView view;
    private final CamelEngine engine;
    private final BooleanSupplier holdsLease;
    private final BooleanSupplier callOff;
    private final Runnable whenOver;
    private final List<MasterRoute> routes;
    private final long startNanos;
    private final AtomicBoolean running;
    private final CoalescingTask advance = new CoalescingTask("drain the master: routes", this::advanceRoutes);

    /** An exchange between a queue and its route is counted nowhere, so two checks must agree. */
    private boolean wasQuiet;

    /** Runs {@code whenOver} after the work, after Camel's shutdown timeout, or when {@code holdsLease} turns false. At the timeout it first asks {@code callOff} to keep the leadership instead. */
    public MasterDrain(
            CamelClusterView view,
            CamelEngine engine,
            BooleanSupplier holdsLease,
            BooleanSupplier callOff,
            Runnable whenOver) {
        this.view = view;
        this.engine = engine;
        this.holdsLease = holdsLease;
        this.callOff = callOff;
        this.startNanos = engine.redlock().ticker().nanos();
        this.whenOver = whenOver;
        this.routes = view.getCamelContext().getRoutes().stream()
                .flatMap(route -> MasterRoute.of(route).stream())
                .filter(route -> route.runsUnder(view))
                .toList();
        this.running = new AtomicBoolean(!routes.isEmpty());
    }

    /** Suspends the consumers and begins to wait. */
    public void start() {
        routes.forEach(route -> route.setGivingUp(true));
        advance.signal(engine.routes());
        engine.schedule(PERIOD, this::poll);
    }

    public boolean isRunning() {
        return running.get();
    }

    /** Stops waiting. The consumers stay suspended until camel-master stops them. */
    public void end() {
        if (running.getAndSet(false)) {
            whenOver.run();
        }
    }

    /** Resumes the consumers that camel-master has not stopped, because the member competes again. */
    public void cancel() {
        routes.forEach(route -> route.setGivingUp(false));
        end();
        advance.signal(engine.routes());
    }

    private void advanceRoutes() {
        routes.forEach(MasterRoute::advance);
    }

    private void poll() {
        try {
            if (isRunning() && holdsLease.getAsBoolean() && !isDrained() && !isOverdue()) {
                advance.signal(engine.routes());
                engine.schedule(PERIOD, this::poll);
                return;
            }
        } catch (RuntimeException | Error unexpected) {
            LOG.warn(
                    "Cannot check whether the routes of '{}' have finished; stopping them",
                    view.getNamespace(),
                    unexpected);
        }
        end();
    }

    private boolean isDrained() {
        boolean before = wasQuiet;
        wasQuiet = routes.stream().allMatch(this::isQuiet);
        return before && wasQuiet;
    }

    private boolean isQuiet(MasterRoute route) {
        return route.isFinishing()
                ? route.unfinished() == 0
                : !route.runsUnder(view) || millisTaken() > CONSUMER_START_MILLIS;
    }

    private long millisTaken() {
        return TimeUnit.NANOSECONDS.toMillis(engine.redlock().ticker().nanos() - startNanos);
    }

    private boolean isOverdue() {
        ShutdownStrategy shutdown = view.getCamelContext().getShutdownStrategy();
        long limit = shutdown.getTimeUnit().toMillis(shutdown.getTimeout());
        if (millisTaken() <= limit) {
            return false;
        }
        if (routes.stream().anyMatch(route -> route.unfinished() > 0) && callOff.getAsBoolean()) {
            return true;
        }
        LOG.warn(
                "The routes of '{}' did not finish within Camel's shutdown timeout of {} ms. Stopping them, so their"
                        + " running exchanges may fail",
                view.getNamespace(),
                limit);
        return true;
    }
}
