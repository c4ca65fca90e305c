// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import io.camelredlock.component.internal.admin.monitor.EngineState;
import io.camelredlock.component.internal.admin.monitor.NamespaceReport;
import io.camelredlock.component.internal.admin.monitor.PauseReport;
import io.camelredlock.component.internal.admin.monitor.ServiceReport;
import io.camelredlock.component.internal.cluster.balance.Balancer;
import io.camelredlock.component.internal.cluster.balance.PartitionRoutes;
import io.camelredlock.component.internal.support.camel.Contexts;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.camel.CamelContext;
import org.apache.camel.Route;
import org.apache.camel.ServiceStatus;

/**
 * The elections of one cluster service, by namespace. Reports, operators' actions and routes from {@code redlock:} look
 * an election up here, because asking the service for Camel's <i>view</i> of a namespace would make this member compete
 * for it. Thread-safe.
 */
public final class ClusterViews {

    private final ServiceSettings service;
    private final LocalMember member;
    private final PartitionRoutes partitions;
    private final Map<String, NamespaceElection> elections = new ConcurrentHashMap<>();
    private final FollowerRouteWatch followers;
    private final List<Consumer<NamespaceElection>> watchers = new CopyOnWriteArrayList<>();

    public ClusterViews(ServiceSettings service, LocalMember member, PartitionRoutes partitions) {
        this.service = service;
        this.member = member;
        this.partitions = partitions;
        this.followers = new FollowerRouteWatch(member, elections.values());
    }

    public FollowerRouteWatch followers() {
        return followers;
    }

    public LocalMember member() {
        return member;
    }

    public void add(NamespaceElection election) {
        elections.put(election.namespace(), election);
        watchers.forEach(watcher -> watcher.accept(election));
    }

    /** Returns a live view, which also shows the elections that are added later. */
    public Collection<NamespaceElection> elections() {
        return elections.values();
    }

    /**
     * Returns the election of the namespace, if there is one. Unlike the service's {@code getView}, this does not join
     * it.
     */
    public Optional<NamespaceElection> peek(String namespace) {
        return Optional.ofNullable(elections.get(namespace));
    }

    /** Passes all present and future elections to the watcher. */
    public void watch(Consumer<NamespaceElection> watcher) {
        watchers.add(watcher);
        elections.values().forEach(watcher);
    }

    public void unwatch(Consumer<NamespaceElection> watcher) {
        watchers.remove(watcher);
    }

    public List<String> namespaces() {
        return elections.keySet().stream().sorted().toList();
    }

    /** Lets the elections and the balancer act on changed pauses before their next period. */
    public void followPauses() {
        elections.values().forEach(NamespaceElection::followContext);
        member.balancer().ifPresent(Balancer::wake);
    }

    /** Whether work of the namespace runs on this member or could begin, also without a lease. May block. */
    public boolean mayWorkOn(String namespace) {
        return peek(namespace)
                .filter(election -> election.mayHaveWork()
                        || followers.running(election).findAny().isPresent())
                .isPresent();
    }

    public List<Route> routesOf(String namespace) {
        return member.routes().under(namespace);
    }

    public CamelContext context() {
        return Contexts.of(service);
    }

    public ServiceStatus status() {
        return service.getStatus();
    }

    public ServiceReport report() {
        List<NamespaceReport> namespaces = elections.values().stream()
                .map(NamespaceElection::report)
                .sorted(Comparator.comparing(NamespaceReport::namespace))
                .toList();
        EngineState engine = member.monitor().state().orElseGet(() -> EngineState.closed(member.id()));
        Map<String, Integer> shares = member.balancer().map(Balancer::shares).orElse(Map.of());
        List<String> missing =
                member.engineIfOpen().isPresent() && Contexts.of(service).isStarted()
                        ? partitions.missing(Contexts.of(service))
                        : List.of();
        return new ServiceReport(
                member.label(),
                engine,
                member.isLeaving(),
                member.members(),
                namespaces,
                new TreeMap<>(shares),
                missing,
                followers.routeIds(),
                member.engineIfOpen().stream()
                        .flatMap(open -> open.redlock().pauses().all().stream())
                        .map(PauseReport::new)
                        .toList());
    }
}
