// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import io.camelredlock.component.internal.admin.findings.Check;
import io.camelredlock.component.internal.admin.findings.RouteFindings;
import io.camelredlock.component.internal.cluster.leader.ServiceSettings;
import io.camelredlock.component.internal.exchange.guards.FileCompletions;
import io.camelredlock.component.internal.exchange.guards.MovedFileGuard;
import io.camelredlock.component.internal.exchange.guards.ParkedFileGuard;
import io.camelredlock.component.internal.exchange.guards.ParkedRowGuard;
import io.camelredlock.component.internal.exchange.source.HoldBackLimit;
import io.camelredlock.component.internal.exchange.source.RouteLeadership;
import io.camelredlock.component.internal.exchange.source.RouteOutageRisks;
import io.camelredlock.component.internal.exchange.source.SourceRoute;
import io.camelredlock.component.internal.support.camel.ContextPlugins;
import io.camelredlock.component.internal.support.camel.Contexts;
import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.OptionalLibraries;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.camel.RouteStopState;
import io.camelredlock.component.internal.support.routes.ConsumerProfile;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import io.camelredlock.core.Redlock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.Service;
import org.apache.camel.spi.CamelInternalProcessorAdvice;
import org.apache.camel.spi.InternalProcessor;
import org.apache.camel.support.LRUCacheFactory;
import org.apache.camel.support.LifecycleStrategySupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows each {@link SourceRoute} of a context, so that a step can tell whether its exchange may wait out an outage of
 * Redis. It also warns of the routes that an outage would harm. Thread-safe.
 */
public final class SourceRoutes extends LifecycleStrategySupport {

    private static final Logger LOG = LoggerFactory.getLogger(SourceRoutes.class);
    private static final String UNEXAMINED =
            "Route '{}' could not be examined, so an outage of Redis may fail its exchanges";

    private static final boolean HAS_FILES =
            OptionalLibraries.has("org.apache.camel.component.file.GenericFileOnCompletion");

    private final RouteOutlines outlines;
    private final Map<String, SourceRoute> byId = new ConcurrentHashMap<>();
    private final Map<Object, Supplier<Optional<Redlock>>> byComponent = new ConcurrentHashMap<>();

    /** The files that wait for each {@code SharedDoneFile}. It is bounded, because other members may finish them. */
    private final Map<String, Set<String>> givenBack = LRUCacheFactory.newLRUCache(1000);

    private volatile boolean hasJavaLocks;

    private SourceRoutes(RouteOutlines outlines) {
        this.outlines = outlines;
    }

    /** Returns the one instance of the context, which knows the routes that start after the first call. */
    public static SourceRoutes of(CamelContext context) {
        RouteOutlines outlines = RouteOutlines.of(context);
        RouteFindings findings = RouteFindings.of(context);
        return ContextPlugins.once(context, SourceRoutes.class, () -> new SourceRoutes(outlines), created -> {
            findings.add(Check.of(SourceRoutes.class, created::risksOf));
            findings.addRefusal(created::requireHooks);
        });
    }

    /** Notes a component, and its engine if that holds exchanges back. */
    public void add(Object component, Supplier<Optional<Redlock>> holdingEngine) {
        byComponent.put(component, holdingEngine);
    }

    /** Returns the route whose consumer created the exchange or its original. */
    @Nullable
    SourceRoute find(Exchange exchange) {
        return find(exchange.getFromRouteId());
    }

    private @Nullable SourceRoute find(@Nullable String id) {
        return id == null ? null : byId.get(id);
    }

    /**
     * Reports that the application's own code has got an engine. From now on, any step may meet a lock failure.
     */
    public void expectJavaLocks() {
        hasJavaLocks = true;
    }

    /** Keeps a failure of ours from parking the files that a step has just polled for the exchange. */
    public void guardPolledFiles(Exchange exchange) {
        if (HAS_FILES && mayMeetOurFailure(exchange)) {
            ParkedFileGuard.guardFilesOf(exchange, givenBack);
        }
    }

    private boolean mayMeetOurFailure(Exchange exchange) {
        SourceRoute source = find(exchange);
        if (source != null) {
            return source.isWatched();
        }
        Route route = Contexts.fromRouteOf(exchange);
        return hasJavaLocks || outlines.hasLeases() || (route != null && RouteLeadership.governs(route));
    }

    @Override
    public void onRoutesAdd(Collection<Route> routes) {
        for (Route route : routes) {
            SourceRoute known = byId.get(route.getRouteId());
            if (known == null || !known.route.equals(route)) {
                byId.remove(route.getRouteId());
                outlines.find(route).ifPresent(this::examine);
            }
        }
    }

    private void examine(RouteOutline outline) {
        Route route = outline.route();
        try {
            ConsumerProfile source = ConsumerTable.profileOf(route.getEndpoint());
            if (source.has(Trait.CAN_WAIT) || RouteOutageRisks.fetchesFile(outline)) {
                RouteOutageRisks outageRisks = RouteOutageRisks.of(outline, source, RouteLeadership.governs(route));
                SourceRoute examined = new SourceRoute(route, outageRisks, () -> hasJavaLocks);
                byId.put(route.getRouteId(), examined);
                enginesHolding(route, examined.outlook).forEach(engine -> examined.origins.use(engine.ticker()));
                guardItems(examined, outline);
            }
        } catch (RuntimeException | LinkageError unreadable) {
            LOG.warn(UNEXAMINED, route.getRouteId(), unreadable);
        }
    }

    private void guardItems(SourceRoute source, RouteOutline outline) {
        Route route = source.route;
        Supplier<@Nullable SourceRoute> present = () -> find(route.getRouteId());
        if (source.outlook.consumer().has(Trait.PARKS_ROWS)) {
            addOnce(route, new ParkedRowGuard(present));
        }
        if (source.outlook.redelivery().isExpected()
                || source.outlook.consumer().has(Trait.PARKS_FILES)) {
            addOnce(route, new ItemAdvice(present, givenBack));
        }
        if (source.outlook.returnsToNextLeader()) {
            new StoppedStepCheck(this::find).attachTo(route);
        }
        if (isSharedFolder(outline)) {
            addOnce(route, new MovedFileGuard());
        }
    }

    /** Whether the route polls a local folder, and shows by a leadership or a lease that other members run it too. */
    private static boolean isSharedFolder(RouteOutline outline) {
        Route route = outline.route();
        boolean isClustered = RouteLeadership.governs(route)
                || (RouteNamespaces.stopsByPolicy(route)
                        && route.getCamelContext().hasService(ServiceSettings.class) != null);
        return EndpointInspector.isOf(EndpointInspector.sourceOf(route.getEndpoint()), "file")
                && (isClustered || outline.takesLeases())
                && MovedFileGuard.fits(route);
    }

    /** Refuses a route whose files we could not guard, because this release of Camel lacks a private field. */
    private void requireHooks(RouteOutline outline) {
        Route route = outline.route();
        String user = "route '" + route.getRouteId() + "'";
        if (isSharedFolder(outline)) {
            FileCompletions.requireFields(user);
        }
        if (HAS_FILES
                && (hasJavaLocks || RouteLeadership.governs(route) || outline.takesLeases())
                && RouteOutageRisks.parksFiles(outline)) {
            ParkedFileGuard.requireFields(user);
        }
    }

    private static void addOnce(Route route, CamelInternalProcessorAdvice<?> advice) {
        if (route.getProcessor() instanceof InternalProcessor entry && entry.getAdvice(advice.getClass()) == null) {
            entry.addAdvice(advice);
        }
    }

    /** Says how the route can lose a good item, and what holding back would cost it. */
    private List<Risk> risksOf(RouteOutline outline) {
        Route route = outline.route();
        boolean isLed = RouteLeadership.governs(route);
        if (!isLed && !outline.takesLeases()) {
            return List.of();
        }
        ConsumerProfile source = ConsumerTable.profileOf(route.getEndpoint());
        if (!source.has(Trait.CAN_WAIT)) {
            return List.of();
        }
        RouteOutageRisks outageRisks = RouteOutageRisks.of(outline, source, isLed);
        String cause = isLed ? "its leadership has ended" : "it has lost its lease or got none in time";
        List<Risk> risks = new ArrayList<>();
        outageRisks
                .warnings()
                .forEach(loss ->
                        risks.add(loss.after("can lose messages: a good exchange fails if " + cause + ", and ")));
        if (outageRisks.holdsTransaction()
                && enginesHolding(route, outageRisks).findAny().isPresent()) {
            risks.add(RouteOutageRisks.WAIT_IN_TRANSACTION);
        }
        return List.copyOf(risks);
    }

    /**
     * Returns the engines that may hold back the exchanges of a route with a time-out or a transaction, and none for
     * other routes. Such a route needs their clock to measure its limit.
     */
    private Stream<Redlock> enginesHolding(Route route, RouteOutageRisks outageRisks) {
        if (outageRisks.limit().equals(HoldBackLimit.HOUR) && !outageRisks.holdsTransaction()) {
            return Stream.empty();
        }
        return outageRisks.holdingComponents().stream()
                .flatMap(name -> Stream.ofNullable(
                        byComponent.get(route.getCamelContext().getComponent(name))))
                .flatMap(engine -> engine.get().stream());
    }

    @Override
    public void onRoutesRemove(Collection<Route> routes) {
        routes.forEach(route -> byId.remove(route.getRouteId()));
    }

    @Override
    public void onServiceAdd(CamelContext context, Service added, @Nullable Route route) {
        if (route != null && added.equals(route.getConsumer())) {
            RouteStopState.watch(route);
        }
    }
}
