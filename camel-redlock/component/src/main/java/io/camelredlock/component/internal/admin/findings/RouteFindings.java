// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.RouteFinding;
import io.camelredlock.component.internal.support.camel.ContextPlugins;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Route;
import org.apache.camel.RuntimeCamelException;
import org.apache.camel.support.LifecycleStrategySupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The findings of the routes of one context. It runs the {@link Check}s, logs each finding once unless the application
 * has acknowledged it, and keeps the list. Thread-safe.
 *
 * <p>The routes of the start are checked once the context has started, whether they run or not. Earlier, a question
 * would create the Quartz scheduler too soon. A later route is checked when Camel adds it, and so are the clustered
 * calls of it. The first {@link #list} after an addition or a removal checks all routes again, because a finding may
 * depend on any other route. Checks run on the caller's thread and under no lock of ours. A route that could not be
 * checked has the finding {@code unchecked}, so an empty list always means that every check has passed.
 */
public final class RouteFindings extends LifecycleStrategySupport {

    private static final Logger LOG = LoggerFactory.getLogger(RouteFindings.class);
    private static final Risk FAILED =
            new Risk(FindingId.UNCHECKED, "could not be checked", "The log has the exception; please report it");
    private static final Risk NO_SERVICE = new Risk(
            FindingId.UNCHECKED,
            "is clustered, but its context has no Redlock cluster service, so the checks of clustered routes have not run",
            "Add that service, in a test too");

    /**
     * How many steps the checks of callers may pass between two calls of {@link #list}. See {@link #checkCallersOf}.
     */
    private static final int MOST_STEPS_OF_CALLERS = 300_000;

    private final CamelContext context;
    private final RouteOutlines outlines;
    private final Acknowledgements acknowledgements;
    private final List<Check> ofEveryRoute = new CopyOnWriteArrayList<>(Checks.OF_EVERY_ROUTE);
    private final List<Consumer<RouteOutline>> refusals = new CopyOnWriteArrayList<>();
    private final Map<String, CheckedRoute> routes = new ConcurrentSkipListMap<>();
    private final AtomicLong stepsOfCallers = new AtomicLong();
    private final AtomicBoolean hasChanged = new AtomicBoolean();
    private final AtomicBoolean hasAdvised = new AtomicBoolean();

    private RouteFindings(CamelContext context, RouteOutlines outlines) {
        this.context = context;
        this.outlines = outlines;
        this.acknowledgements = new Acknowledgements(context);
    }

    /** Returns the one instance of the context. */
    public static RouteFindings of(CamelContext context) {
        RouteOutlines outlines = RouteOutlines.of(context);
        return ContextPlugins.once(
                context, RouteFindings.class, () -> new RouteFindings(context, outlines), RouteFindings::begin);
    }

    private void begin() {
        try {
            context.addStartupListener((_, isLate) -> refuseUnsafeRoutes(isLate));
        } catch (Exception failed) {
            throw RuntimeCamelException.wrapRuntimeException(failed);
        }
        followKnownRoutes();
    }

    /** Runs before any consumer of the start. A later route is refused when Camel adds it. */
    private void refuseUnsafeRoutes(boolean isLate) {
        if (!isLate) {
            outlines.onRoutesAdd(
                    routes.values().stream().map(checked -> checked.route).toList());
            routes.values().forEach(this::refuseIfUnsafe);
        }
    }

    private void refuseIfUnsafe(CheckedRoute checked) {
        outlines.find(checked.route).ifPresent(outline -> {
            StartRefusals.check(checked, outline);
            refusals.forEach(refusal -> refusal.accept(outline));
        });
    }

    /** Adds a check of every route, from a package that this one may not use. */
    public void add(Check check) {
        ofEveryRoute.add(check);
        forgetResults();
    }

    /** Adds a check that throws if a route must not start, from a package that this one may not use. */
    public void addRefusal(Consumer<RouteOutline> refusal) {
        refusals.add(refusal);
    }

    /** Outdates all results, because the context has changed. */
    public void forgetResults() {
        outlines.forgetAnswers();
        routes.values().forEach(CheckedRoute::forgetRisks);
    }

    /** Lets the acknowledgements of the template cover this route. */
    public void addPartition(String routeId, String template) {
        acknowledgements.addPartition(routeId, template);
    }

    /** Whether the context has all routes of its start. */
    private boolean canList() {
        return context.isStarted() || context.isSuspending() || context.isSuspended();
    }

    /**
     * Returns the open findings, or else the acknowledged ones, in the order of their routes' ids. Empty unless the
     * context has started.
     */
    public Optional<List<RouteFinding>> list(boolean acknowledged) {
        if (!canList()) {
            return Optional.empty();
        }
        if (hasChanged.getAndSet(false)) {
            stepsOfCallers.set(0);
            forgetResults();
        }
        Map<String, RouteFinding> found = new TreeMap<>();
        for (CheckedRoute checked : routes.values()) {
            for (Risk risk : checked.risks(this::check)) {
                subjectOf(risk, checked)
                        .filter(subject -> subject.acknowledged().contains(risk.id()) == acknowledged)
                        .forEach(subject -> found.putIfAbsent(subject.keyOf(risk), subject.findingOf(risk)));
            }
        }
        return Optional.of(List.copyOf(found.values()));
    }

    /**
     * Notes each route of the start. The context does not list them all, because a supervising controller adds a route
     * only when it starts that.
     */
    @Override
    public void onRouteContextCreate(Route route) {
        if (!context.isStarted()) {
            follow(route);
        }
    }

    @Override
    public void onContextStarted(CamelContext camel) {
        followKnownRoutes();
        outlines.onRoutesAdd(
                routes.values().stream().map(checked -> checked.route).toList());
        forgetResults();
        routes.values().forEach(CheckedRoute::markAdded);
        routes.values().forEach(checked -> checked.risks(this::check));
    }

    /** Camel also calls this each time that it starts a route again. */
    @Override
    public void onRoutesAdd(Collection<Route> added) {
        for (Route route : added) {
            CheckedRoute checked = follow(route);
            if (canList() && !checked.isAdded()) {
                refuseIfUnsafe(checked);
            }
            if (checked.markAdded() && canList()) {
                hasChanged.set(true);
                checked.forgetRisks();
                checked.risks(this::check);
                if (outlines.find(route).filter(Checks::concernsCallers).isPresent()
                        && context.hasService(OurClusterService.class) != null) {
                    checkCallersOf(route);
                }
            }
        }
    }

    /**
     * Checks the clustered callers of a new route, only for the log. Hundreds of new routes may each have hundreds of
     * callers, whose checks would take minutes. So once those have used up their allowance, a route gets its warning
     * from the nearest caller, and the next {@link #list} checks the others.
     */
    private void checkCallersOf(Route called) {
        boolean checksAll = stepsOfCallers.get() <= MOST_STEPS_OF_CALLERS;
        known(outlines.links().sendersTo(called))
                .filter(caller -> RouteNamespaces.stopsWithLeadership(caller.route))
                .filter(caller -> checksAll || canWarnOf(caller.route, called))
                .limit(checksAll ? Long.MAX_VALUE : 1)
                .forEach(caller -> outlines.find(caller.route).ifPresent(outline -> {
                    stepsOfCallers.addAndGet(checksAll ? outline.root().reach().size() : 0);
                    Checks.OF_CLUSTERED_CALLERS.forEach(check -> run(check, outline, caller));
                }));
    }

    private static boolean canWarnOf(Route one, Route called) {
        return !one.equals(called) && (!RouteNamespaces.stopsByPolicy(called) || RouteNamespaces.shareOne(one, called));
    }

    @Override
    public void onRoutesRemove(Collection<Route> removed) {
        known(removed).forEach(checked -> routes.remove(checked.route.getRouteId(), checked));
        hasChanged.set(true);
    }

    /**
     * Notes the routes that the context has already. If a shaded jar has lost our plugins, Camel may have created
     * routes before it had this listener.
     */
    private void followKnownRoutes() {
        context.getRoutes().forEach(this::follow);
        if (canList()) {
            context.getRouteController().getControlledRoutes().forEach(this::follow);
        }
    }

    private CheckedRoute follow(Route route) {
        return routes.merge(
                route.getRouteId(),
                new CheckedRoute(route, acknowledgements),
                (old, fresh) -> old.route.equals(route) ? old : fresh);
    }

    private Stream<CheckedRoute> known(Collection<Route> some) {
        return some.stream()
                .flatMap(route -> Stream.ofNullable(routes.get(route.getRouteId()))
                        .filter(checked -> checked.route.equals(route)));
    }

    /** Empty if the route that is at risk has been removed. */
    private Stream<CheckedRoute> subjectOf(Risk risk, CheckedRoute checked) {
        return known(List.of(Objects.requireNonNullElse(risk.other(), checked.route)));
    }

    private List<Risk> check(CheckedRoute checked) {
        RouteOutline outline = outlines.find(checked.route).orElse(null);
        if (outline == null) {
            return List.of(FAILED);
        }
        List<Risk> risks = new ArrayList<>();
        ofEveryRoute.forEach(check -> risks.addAll(run(check, outline, checked)));
        if (RouteNamespaces.stopsWithLeadership(checked.route)) {
            if (context.hasService(OurClusterService.class) == null) {
                risks.add(NO_SERVICE); // not logged, because the application may well use another cluster service
            } else {
                Checks.OF_CLUSTERED_ROUTES.forEach(check -> risks.addAll(run(check, outline, checked)));
                Checks.OF_CLUSTERED_CALLERS.forEach(check -> risks.addAll(run(check, outline, checked)));
            }
        }
        return List.copyOf(risks);
    }

    private List<Risk> run(Check check, RouteOutline outline, CheckedRoute checked) {
        try {
            List<Risk> risks = check.risks().apply(outline);
            risks.forEach(risk -> subjectOf(risk, checked).forEach(subject -> log(check.log(), subject, risk)));
            return risks;
        } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError failure) {
            if (checked.takeLine(FAILED)) {
                check.log()
                        .warn("Route '{}' could not be checked [{}]", checked.route.getRouteId(), FAILED.id(), failure);
            }
            return List.of(FAILED);
        }
    }

    /** Logs a finding once, unless it is acknowledged. */
    private void log(Logger log, CheckedRoute subject, Risk risk) {
        if (!subject.takeLine(risk)) {
            return;
        }
        log.warn("{}", subject.findingOf(risk));
        if (log.isWarnEnabled() && !hasAdvised.getAndSet(true)) {
            LOG.info(
                    "If a route is right as it is, give it an id of your own, and acknowledge its finding: {}ROUTE={}",
                    Acknowledgements.PREFIX,
                    risk.id());
        }
    }
}
