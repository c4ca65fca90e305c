// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.service;

import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.internal.admin.findings.JobLabels;
import io.camelredlock.component.internal.admin.findings.RouteFindings;
import io.camelredlock.component.internal.cluster.balance.PartitionRoutes;
import io.camelredlock.component.internal.cluster.drain.DeafConsumerRestart;
import io.camelredlock.component.internal.cluster.drain.MasterDelegate;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.component.internal.cluster.drain.RunningCompletions;
import io.camelredlock.component.internal.cluster.drain.SkippedTickWarning;
import io.camelredlock.component.internal.cluster.fitness.ConsumerEvents;
import io.camelredlock.component.internal.cluster.leader.ClusterViews;
import io.camelredlock.component.internal.cluster.leader.LocalMember;
import io.camelredlock.component.internal.cluster.leader.NamespaceElection;
import io.camelredlock.component.internal.cluster.leader.ServiceSettings;
import io.camelredlock.component.internal.cluster.master.LeaderEndpoint;
import io.camelredlock.component.internal.cluster.master.SourceParameters;
import io.camelredlock.component.internal.support.camel.Contexts;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Route;
import org.apache.camel.Service;
import org.apache.camel.spi.RoutePolicy;
import org.apache.camel.support.LifecycleStrategySupport;
import org.apache.camel.support.service.BaseService;
import org.apache.camel.support.service.ServiceHelper;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops the elections of one cluster service together with the service and its context. It listens to the
 * context, because Camel up to 4.22 informs the service too late or not at all. Thread-safe.
 */
public final class ServiceLifecycle extends LifecycleStrategySupport {

    /**
     * How often the elections poll the state of the context. An event would not do, because Camel announces a
     * resumption before it has finished.
     */
    private static final Duration CONTEXT_CHECK = Duration.ofMillis(250);

    private final ServiceSettings service;
    private final PartitionRoutes partitions;
    private final LocalMember member;
    private final ClusterViews views;
    private final ServiceMBeans mbeans;
    private final BiConsumer<CamelEngine, ClusterViews> startClusterActions;
    private final SkippedTickWarning.CronTimes cronTimes;
    private final ViewUsers users = new ViewUsers();
    private final RunningCompletions.Terms terms = this::tokenOf;

    /** The factories reach the hidden constructors of public types. */
    public ServiceLifecycle(
            ServiceSettings service,
            Supplier<RedlockConfiguration> options,
            LocalMember.EventFactory events,
            Function<ClusterViews, Object> serviceMBean,
            Function<NamespaceElection, Object> viewMBean,
            BiConsumer<CamelEngine, ClusterViews> startClusterActions,
            SkippedTickWarning.CronTimes cronTimes) {
        this.service = service;
        this.startClusterActions = startClusterActions;
        this.cronTimes = cronTimes;
        this.partitions = new PartitionRoutes(service::getPartitions);
        this.member = new LocalMember(service, options, events, this::startWatches, this::membersChanged);
        this.views = new ClusterViews(service, member, partitions);
        this.mbeans = new ServiceMBeans(views, serviceMBean, viewMBean);
    }

    public ClusterViews views() {
        return views;
    }

    public ViewUsers users() {
        return users;
    }

    public void add(NamespaceElection election) {
        views.add(election);
        mbeans.register(election);
    }

    public void init(Stream<ClusterViews> allInContext) {
        member.init(allInContext
                .filter(other -> other != views)
                .map(other -> other.member().label())
                .collect(Collectors.toSet()));
        if (RouteNamespaces.hasMaster()) {
            LeaderEndpoint.useFor(service);
            SourceParameters.completeIn(Contexts.of(service));
        }
        member.routes().addTo(Contexts.of(service));
        partitions.addTo(Contexts.of(service));
        RouteFindings.of(Contexts.of(service)).add(JobLabels.check(this::canPause));
        Contexts.of(service).addLifecycleStrategy(this);
        member.monitor().registerHealthCheck(member.label(), views::report, service::getHealthCheckMode);
    }

    /**
     * Whether an operator can pause the namespace. This also asks the outlines of the routes, because a namespace has
     * no view until a route of it has started.
     */
    private boolean canPause(String namespace) {
        return service.isClusterActions()
                && (views.peek(namespace).isPresent()
                        || RouteOutlines.of(Contexts.of(service)).links().hasNamespace(namespace));
    }

    public void start() {
        member.joinCluster();
        mbeans.registerAll();
        users.startViewsInUse();
        if (Contexts.of(service).isStarted()) {
            partitions.onContextStarted(Contexts.of(service));
        }
    }

    public void shutdown() {
        member.engineIfOpen().ifPresent(open -> open.stop().afterRoutes(leaving(), open.redlock()));
        Contexts.of(service).getLifecycleStrategies().removeAll(List.of(this, member.routes()));
        partitions.removeFrom(Contexts.of(service));
        member.close();
    }

    /**
     * Starts the route policies and the service, if Camel has not. A supervising route controller starts neither until
     * a first route has started.
     */
    @Override
    public void onContextStarted(CamelContext context) {
        ServiceHelper.startService(context.hasServices(RoutePolicy.class));
        if (service instanceof BaseService base && base.isInit() && context.hasService(service)) {
            service.start();
        }
        mbeans.registerAll();
        followContext();
    }

    @Override
    public void onServiceAdd(CamelContext context, Service added, @Nullable Route route) {
        if (route != null && added.equals(route.getConsumer())) {
            ConsumerEvents.attachTo(route);
            if (added instanceof MasterDelegate) {
                MasterRouteShutdown.attachTo(
                        route, this::nanos, new SkippedTickWarning(route, cronTimes, this::wallMillis));
            }
            DeafConsumerRestart.attachTo(route);
            RunningCompletions.attachTo(route, terms, this::nanos, MasterRouteShutdown::wasDelegateLeftOpen);
        }
    }

    private long tokenOf(String namespace) {
        return views.peek(namespace)
                .map(election -> election.fencingToken().orElse(0))
                .orElse(0L);
    }

    private long nanos() {
        return member.engineIfOpen()
                .map(open -> open.redlock().ticker().nanos())
                .orElse(0L);
    }

    private long wallMillis() {
        return member.engineIfOpen()
                .map(open -> open.redlock().ticker().wallMillis())
                .orElse(0L);
    }

    private void followContext() {
        views.elections().forEach(NamespaceElection::followContext);
    }

    /**
     * Runs before Camel stops a route. Closes the {@code master:} routes first, because they may feed the aggregators
     * of others.
     */
    @Override
    public void onContextStopping(CamelContext context) {
        for (Route route : context.getRoutes()) {
            RunningCompletions.contextStops(route);
            MasterRouteShutdown.of(route).ifPresent(MasterRouteShutdown::contextStops);
        }
        member.engineIfOpen().ifPresent(open -> open.stop().beforeRoutes(leaving(), open.redlock()));
    }

    private LeadershipStopSteps leaving() {
        return new LeadershipStopSteps(Contexts.of(service), member, views.elections());
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void onServiceRemove(CamelContext context, Service removed, Route route) {
        if (removed == service) {
            member.monitor().unregister();
        }
    }

    /** Shuts the service down, because Camel does so only for the services that were added to the context. */
    @Override
    public void onContextStopped(CamelContext context) {
        service.shutdown();
    }

    private void startWatches(CamelEngine engine) {
        if (service.isClusterActions()) {
            member.monitor().meters().watchPauses(engine.redlock().pauses());
            startClusterActions.accept(engine, views);
        }
        engine.repeat(CONTEXT_CHECK, "follow the state of the context", this::followContext);
        partitions.followReloads(Contexts.of(service), engine);
        views.followers().start(engine);
        if (service.isBalance()) {
            member.startBalancing(engine, views.elections());
        }
        IdleLeaderWatch idle =
                new IdleLeaderWatch(member.routes(), engine, Duration.ofMillis(service.getResignWhenIdle()));
        engine.repeat(
                IdleLeaderWatch.PERIOD,
                "check for idle routes",
                () -> views.elections().forEach(idle::trigger));
        engine.repeat(
                IdleLeaderWatch.PERIOD,
                "check for failing and stuck routes",
                () -> views.elections().forEach(NamespaceElection::checkFitness));
    }

    private void membersChanged() {
        views.elections().forEach(election -> election.listeners().changed());
    }
}
