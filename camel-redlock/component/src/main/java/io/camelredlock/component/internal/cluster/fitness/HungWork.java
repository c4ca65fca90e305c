// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.fitness;

import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.component.internal.cluster.drain.RouteWorkProbe;
import io.camelredlock.component.internal.cluster.drain.RouteWorkSnapshot;
import io.camelredlock.component.internal.cluster.drain.RouteWorkSnapshot.Activity;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.camel.RouteStopState;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.camel.Consumer;
import org.apache.camel.Route;
import org.apache.camel.ServiceStatus;
import org.apache.camel.support.ScheduledPollConsumer;
import org.apache.camel.support.service.ServiceHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work of a term that the member gives up although it may never end, because a route is stuck or an operator
 * abandons the namespace. A drain that waited for it would keep every other member from leading. This class tells the
 * drain when the lease may be left to expire, closes the routes that would go on consuming, and reports whether the
 * work still runs. Thread-safe.
 */
final class HungWork {

    private static final Logger LOG = LoggerFactory.getLogger(HungWork.class);

    private final FitnessPort election;
    private final List<Route> routes;
    private final List<ScheduledPollConsumer> pollers;
    private final Supplier<RouteWorkSnapshot> routesWithoutResignWhenStuck;
    private final Queue<Runnable> resumptions = new ConcurrentLinkedQueue<>();
    private final AtomicInteger closing = new AtomicInteger();
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /**
     * Create it before the listeners stop the routes, because {@code master:} then drops a consumer whose poll hangs.
     */
    HungWork(FitnessPort election) {
        this.election = election;
        this.routes = election.routes();
        this.pollers = routes.stream()
                .map(MasterRouteShutdown::consumerOf)
                .filter(ScheduledPollConsumer.class::isInstance)
                .map(ScheduledPollConsumer.class::cast)
                .toList();
        this.routesWithoutResignWhenStuck = RouteWorkProbe.watch(routes.stream()
                .filter(route -> RouteProgress.of(route).isEmpty())
                .toList());
    }

    /**
     * Corrects a reading of the drain of a stuck route. FORCED makes the drain leave the lease to expire, and only the
     * routes with {@code resignWhenStuck} have agreed to run beside the next leader. May block.
     */
    RouteWorkSnapshot review(RouteWorkSnapshot reading, boolean isOverdue) {
        if (!isOverdue || (reading.activity() == Activity.QUIET && election.areListenersSettled())) {
            return reading.activity() == Activity.FORCED
                    ? new RouteWorkSnapshot(Activity.BUSY, reading.waitsFor())
                    : reading;
        }
        List<String> listeners = election.busyListeners();
        List<String> others =
                listeners.isEmpty() ? routesWithoutResignWhenStuck.get().waitsFor() : listeners;
        if (others.isEmpty()) {
            return new RouteWorkSnapshot(Activity.FORCED, reading.waitsFor());
        }
        if (hasWarned.compareAndSet(false, true)) {
            LOG.warn(
                    "This member keeps the lease of '{}' in spite of a stuck route, because resignWhenStuck does not cover {}."
                            + " The action abandon ends this wait",
                    SafeText.line(election.namespace()),
                    SafeText.line(String.join(", ", others)));
        }
        return new RouteWorkSnapshot(Activity.BUSY, others);
    }

    /**
     * Corrects a reading of a drain that waits only for the application's listeners, because its route never ran in
     * this term.
     */
    RouteWorkSnapshot reviewListeners(RouteWorkSnapshot reading, boolean isOverdue) {
        List<String> listeners = election.busyListeners();
        if (listeners.isEmpty()) {
            return reading;
        }
        if (isOverdue && hasWarned.compareAndSet(false, true)) {
            LOG.warn(
                    "This member keeps the lease of '{}', because {} has not returned within Camel's shutdown timeout."
                            + " No other member can lead meanwhile. The action abandon ends this wait",
                    SafeText.line(election.namespace()),
                    SafeText.line(String.join(", ", listeners)));
        }
        return new RouteWorkSnapshot(Activity.BUSY, listeners);
    }

    /**
     * Suspends the routes that have a ClusteredRoutePolicy. That policy stops its routes one after the other, so those
     * behind a hung one would go on consuming beside the next leader. Each consumer gets a thread of its own, because
     * it may hang too.
     */
    void closeInput(Executor threads) {
        for (Route route : routes) {
            if (RouteNamespaces.stopsWithLeadership(route) && !RouteNamespaces.isMaster(route)) {
                closing.incrementAndGet();
                threads.execute(() -> suspend(route));
            }
        }
    }

    private void suspend(Route route) {
        Consumer consumer = route.getConsumer();
        try {
            if (ServiceHelper.isStarted(consumer) && ServiceHelper.suspendService(consumer)) {
                resumptions.add(() -> {
                    ServiceStatus status =
                            route.getCamelContext().getRouteController().getRouteStatus(route.getRouteId());
                    if (status == ServiceStatus.Started
                            && consumer.equals(route.getConsumer())
                            && !RouteStopState.isDue(route)) {
                        ServiceHelper.resumeService(consumer);
                    }
                });
            }
        } catch (RuntimeException failed) {
            LOG.warn(
                    "Cannot suspend route {}, so it may consume beside the next leader until Camel has stopped it",
                    route.getRouteId(),
                    failed);
        } finally {
            closing.decrementAndGet();
        }
    }

    /** Resumes the routes that no policy has stopped after all, because nobody else would. May block. */
    void reopenSparedRoutes() {
        while (election.areListenersSettled() && !resumptions.isEmpty()) {
            resumptions.remove().run();
        }
    }

    /** Whether an exchange, a poll, or the stop of a consumer has not ended yet. May block. */
    boolean runs() {
        return closing.get() > 0
                || !resumptions.isEmpty()
                || !election.areListenersSettled()
                || pollers.stream().anyMatch(ScheduledPollConsumer::isPolling)
                || routes.stream()
                        .anyMatch(route ->
                                route.getCamelContext().getInflightRepository().size(route.getRouteId()) > 0);
    }
}
