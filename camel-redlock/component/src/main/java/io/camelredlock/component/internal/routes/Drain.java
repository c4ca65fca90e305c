// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import io.camelredlock.component.internal.routes.WatchedRoute.Activity;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.camel.Route;
import org.apache.camel.cluster.CamelClusterView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until no work runs under an ending leadership, because Camel releases a view before its exchanges complete.
 * Camel has no event for that, so this class polls. It needs the same result twice, because an exchange between a queue
 * and its route is counted nowhere. Thread-safe.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
public final class Drain {

    private static final Logger LOG = LoggerFactory.getLogger(Drain.class);
    private static final int MOST_NAMED = 5;
    private static final long LONGEST_PAUSE_MILLIS = 20;

    private final List<WatchedRoute> routes;
    private final BooleanSupplier listenersDone;
    private final Runnable whenForced;
    private final CompletableFuture<Void> drained = new CompletableFuture<>();

    private Activity last = Activity.BUSY;
    private long pauseMillis = 2;
    private boolean over;

    /**
     * Waits for the routes and for the listeners.
     *
     * @param whenForced runs instead of completing {@link #drained} if Camel stops waiting for running work
     */
    public Drain(List<WatchedRoute> routes, BooleanSupplier listenersDone, Runnable whenForced) {
        this.routes = routes;
        this.listenersDone = listenersDone;
        this.whenForced = whenForced;
    }

    /** Waits for the routes of the view's namespace and for its listeners. */
    public static Drain atLoss(CamelClusterView view, BooleanSupplier listenersDone, Runnable whenForced) {
        List<WatchedRoute> routes = view.getCamelContext().getRoutes().stream()
                .filter(route -> NamespaceRoutes.isUnder(route, view.getNamespace()))
                .map(WatchedRoute::losing)
                .toList();
        return new Drain(routes, listenersDone, whenForced);
    }

    /**
     * Waits, while the context stops, for the routes of the namespace and for unclustered routes, which they may feed.
     * If the namespace has no routes, its work may run anywhere, so all routes must stop. A listener that is under way may still start a route, so the drain waits for it too.
     */
    public static Drain atStop(CamelClusterView view, BooleanSupplier listenersDone, Runnable whenForced) {
        List<Route> routes = view.getCamelContext().getRoutes();
        boolean hasRoutes = routes.stream().anyMatch(route -> NamespaceRoutes.isUnder(route, view.getNamespace()));
        List<WatchedRoute> watched = routes.stream()
                .filter(route -> !hasRoutes
                        || !NamespaceRoutes.isClustered(route)
                        || NamespaceRoutes.isUnder(route, view.getNamespace()))
                .map(route -> hasRoutes && !NamespaceRoutes.isClustered(route)
                        ? WatchedRoute.work(route)
                        : WatchedRoute.stopping(route))
                .toList();
        return new Drain(watched, listenersDone, whenForced);
    }

    /** Completes when all work has ended. */
    public CompletableFuture<Void> drained() {
        return drained;
    }

    /** Says, in words for operators, what keeps the drain from ending. */
    public String waitsFor() {
        List<String> busy = routes.stream()
                .flatMap(route -> route.runningWork().stream())
                .limit(MOST_NAMED)
                .toList();
        return busy.isEmpty() ? "its consumers and listeners" : String.join(", ", busy);
    }

    public synchronized boolean isOver() {
        return over;
    }

    /** Stops without a result, because the leadership continues. */
    public synchronized void cancel() {
        over = true;
    }

    /** Stops waiting and decides by the current state. */
    public void conclude() {
        boolean quiet;
        synchronized (this) {
            quiet = routes.stream().allMatch(route -> route.activity() == Activity.QUIET);
        }
        end(quiet ? Activity.QUIET : Activity.FORCED);
    }

    /** Polls until the drain is over. The first poll runs at once, because a removed route would appear to have no work. */
    @SuppressWarnings("FutureReturnValueIgnored") // a poll logs its own failure
    public void poll(ScheduledExecutorService timers) {
        try {
            if (isConfirmed()) {
                end(last);
            }
        } catch (RuntimeException | Error unexpected) {
            LOG.warn("Cannot check whether the routes have drained; keeping the leadership", unexpected);
        }
        if (!isOver()) {
            timers.schedule(() -> poll(timers), pauseMillis, TimeUnit.MILLISECONDS);
            pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
        }
    }

    /** Polls and returns whether the result is final. */
    private synchronized boolean isConfirmed() {
        Activity before = last;
        last = activity();
        return last != Activity.BUSY && (last == before || routes.isEmpty());
    }

    private Activity activity() {
        List<Activity> activities = routes.stream().map(WatchedRoute::activity).toList();
        if (activities.contains(Activity.FORCED)) {
            return Activity.FORCED;
        }
        return activities.contains(Activity.BUSY) || !listenersDone.getAsBoolean() ? Activity.BUSY : Activity.QUIET;
    }

    private void end(Activity result) {
        synchronized (this) {
            if (over) {
                return;
            }
            over = true;
        }
        if (result == Activity.FORCED) {
            whenForced.run();
        } else {
            drained.complete(null);
        }
    }
}
