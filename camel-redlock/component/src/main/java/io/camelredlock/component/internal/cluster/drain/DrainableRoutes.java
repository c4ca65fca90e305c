// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.engine.CoalescingTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.apache.camel.Route;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.support.service.ServiceHelper;
import org.jspecify.annotations.Nullable;

/**
 * The {@link DrainableWork} in the routes of one namespace: a drain closes their input through it, and asks it whether
 * they have finished, so that the next leader does not work beside them. The reason for the drain decides which routes
 * must finish, so there is one factory for each case.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
public final class DrainableRoutes implements DrainableWork {

    private final Executor threads;
    private final List<RouteWorkProbe> watched;
    private final List<MasterRouteShutdown> masters = new ArrayList<>();
    private final List<RouteInputGate> inputs = new ArrayList<>();

    /**
     * The {@code master:} routes whose real consumers, their {@link MasterDelegate delegates}, must have stopped before
     * the release.
     */
    private final List<MasterRouteShutdown> mustDisconnect = new ArrayList<>();

    /** The routes whose exchanges must end, even if their consumers cannot be suspended. */
    private final List<Route> mustFinish = new ArrayList<>();

    /**
     * Moves the input gates on. It runs on the threads of the routes, because suspending a consumer and completing an
     * aggregator may block.
     */
    private final CoalescingTask advance = new CoalescingTask(
            "suspend or resume the routes of a namespace", () -> inputs.forEach(RouteInputGate::advance));

    private @Nullable SharedWorkProbe shared;
    private volatile @Nullable RouteWorkSnapshot lastShared;

    private DrainableRoutes(Executor threads, List<RouteWorkProbe> watched) {
        this.threads = threads;
        this.watched = watched;
    }

    /**
     * The work when the member gives up one namespace. Only {@code master:} routes need help to finish it, because a
     * ClusteredRoutePolicy stops its routes gracefully.
     */
    public static DrainableRoutes atLoss(CamelClusterView view, RoutesByNamespace index, Executor threads) {
        List<Route> routes = index.under(view.getNamespace());
        DrainableRoutes work = new DrainableRoutes(
                threads, routes.stream().map(RouteWorkProbe::losing).toList());
        work.mustDisconnect.addAll(mastersAmong(routes));
        work.mustDisconnect.removeIf(master -> !master.runsUnder(view) && !master.isDown());
        work.mustDisconnect.stream().filter(master -> master.runsUnder(view)).forEach(master -> {
            work.inputs.add(master.input());
            work.masters.add(master);
        });
        return work;
    }

    private static List<MasterRouteShutdown> mastersAmong(List<Route> routes) {
        return routes.stream()
                .flatMap(route -> MasterRouteShutdown.of(route).stream())
                .toList();
    }

    /** The work of the {@code master:} routes alone, whose input a stopping context has closed. */
    public static DrainableRoutes ofMasters(CamelClusterView view, RoutesByNamespace index, Executor threads) {
        DrainableRoutes work = atLoss(view, index, threads);
        work.mustFinish.addAll(index.mastersOf(view.getNamespace()));
        return work;
    }

    /**
     * The work before a move for balance. All routes must finish first, because even a graceful stop has a timeout, and
     * a move must fail no exchange.
     */
    public static DrainableRoutes atMove(CamelClusterView view, RoutesByNamespace index, Executor threads) {
        DrainableRoutes work = atLoss(view, index, threads);
        work.mustFinish.addAll(index.under(view.getNamespace()));
        work.mustFinish.stream()
                .filter(route -> RouteNamespaces.stopsWithLeadership(route) && !RouteNamespaces.isMaster(route))
                .filter(route -> ServiceHelper.isStarted(route.getConsumer()))
                .forEach(route -> work.inputs.add(new RouteInputGate(route, route::getConsumer, Optional.empty())));
        return work;
    }

    /**
     * The work while Camel stops the context: that of the namespace's routes and of unclustered routes, which they may
     * feed. If the namespace has no routes, its work may run anywhere, so all routes must stop.
     */
    public static DrainableRoutes atStop(String namespace, RoutesByNamespace index, Executor threads) {
        List<Route> routes = index.under(namespace);
        DrainableRoutes work = new DrainableRoutes(
                threads, routes.stream().map(RouteWorkProbe::stopping).toList());
        work.mustDisconnect.addAll(mastersAmong(routes));
        work.shared = routes.isEmpty() ? index.watchEverything() : index.watchUnclustered();
        return work;
    }

    @Override
    public boolean closeInput(boolean isFinal) {
        inputs.forEach(input -> input.setFinalDrain(isFinal));
        setGivingUp(true);
        return !inputs.isEmpty() || !mustFinish.isEmpty();
    }

    @Override
    public void openInput() {
        inputs.forEach(input -> input.setFinalDrain(false));
        setGivingUp(false);
    }

    private void setGivingUp(boolean givingUp) {
        inputs.forEach(input -> input.setGivingUp(givingUp));
        advance();
    }

    private void advance() {
        if (!inputs.isEmpty()) {
            advance.signal(threads);
        }
    }

    @Override
    public boolean isFinished() {
        advance();
        return masters.stream().noneMatch(MasterRouteShutdown::isConnecting)
                && inputs.stream().allMatch(input -> !input.isOpen() && input.unfinished() == 0)
                && mustFinish.stream().noneMatch(RouteWorkProbe::isBusy);
    }

    @Override
    public boolean mayStillStart() {
        return masters.stream().anyMatch(master -> !master.input().isFinishing() && !master.isDown());
    }

    @Override
    public RouteWorkSnapshot read() {
        RouteWorkSnapshot own = RouteWorkProbe.readAll(watched);
        if (shared == null) {
            return own;
        }
        RouteWorkSnapshot others = shared.after(lastShared);
        lastShared = others;
        return own.and(others);
    }

    @Override
    public void stopConsumers(long nowNanos) {
        for (MasterRouteShutdown master : mustDisconnect) {
            master.stopDelegate(threads, nowNanos);
        }
    }

    @Override
    public boolean isConnected() {
        return mustDisconnect.stream().anyMatch(MasterRouteShutdown::isConnected);
    }

    @Override
    public boolean isConnecting() {
        return mustDisconnect.stream().anyMatch(MasterRouteShutdown::isConnecting);
    }

    @Override
    public List<SkippedTickWarning> tickWarnings() {
        return mustDisconnect.stream()
                .flatMap(master -> master.input().ticks().stream())
                .toList();
    }

    @Override
    public boolean isCostlyToRead() {
        return inputs.stream().anyMatch(RouteInputGate::hasAggregator)
                || watched.stream().anyMatch(RouteWorkProbe::isCostlyToRead)
                || (shared != null && shared.isCostlyToRead());
    }
}
