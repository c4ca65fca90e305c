// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.admin.findings.RouteFindings;
import io.camelredlock.component.internal.admin.monitor.EngineReport;
import io.camelredlock.component.internal.admin.monitor.HeldLocksReport;
import io.camelredlock.component.internal.admin.monitor.OperatorActions;
import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.core.Redlock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.StatefulService;
import org.jspecify.annotations.Nullable;

/** Finds and describes the engines of a context: those of cluster services, and of components with their own nodes. */
record ContextEngines(CamelContext context) {

    private record Snapshot(EngineReport report, HeldLocksReport locks, List<Map<String, Object>> jobs) {

        Map<String, Object> asMap() {
            Map<String, Object> map = report.asMap();
            map.put("locks", locks.asMaps());
            map.put("locksOmitted", locks.omitted());
            map.put("jobs", jobs);
            return map;
        }

        @Override
        public String toString() {
            return report.toString()
                    + locks
                    + jobs.stream()
                            .map(job -> "  Job " + SafeText.line(job) + "\n")
                            .collect(Collectors.joining());
        }
    }

    Map<String, Object> asMap() {
        Map<String, Object> components = new LinkedHashMap<>();
        ofComponents().forEach((name, snapshot) -> components.put(name, snapshot.asMap()));
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("services", ofServices().stream().map(Snapshot::asMap).toList());
        map.put("components", components);
        putIfAny(map, "findings", findingsIfKnown(false));
        putIfAny(map, "acknowledged", findingsIfKnown(true));
        return map;
    }

    private static void putIfAny(Map<String, Object> map, String key, List<RouteFinding> findings) {
        if (!findings.isEmpty()) {
            map.put(key, findings.stream().map(ContextEngines::asMap).toList());
        }
    }

    private static Map<String, Object> asMap(RouteFinding finding) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("id", finding.id());
        map.put("routeId", finding.routeId());
        map.put("harm", finding.harm());
        map.put("cure", finding.cure());
        return map;
    }

    /** An overview must also answer while the context starts or stops. */
    private List<RouteFinding> findingsIfKnown(boolean acknowledged) {
        return RouteFindings.of(context).list(acknowledged).orElse(List.of());
    }

    List<RouteFinding> findings() {
        return RouteFindings.of(context)
                .list(false)
                .orElseThrow(() -> new IllegalStateException(
                        "The routes are checked when the context has started, but its status is " + context.getStatus()
                                + ". Start it first. With autoStartup=false, it starts no route."));
    }

    String describe() {
        StringBuilder text = new StringBuilder();
        ofServices().forEach(text::append);
        ofComponents().forEach((name, snapshot) -> text.append("Component " + SafeText.line(name) + ", " + snapshot));
        if (text.isEmpty()) {
            text.append("No Redlock cluster service and no component with its own engine\n");
        }
        findingsIfKnown(false).forEach(finding -> text.append("Finding: " + SafeText.line(finding) + "\n"));
        findingsIfKnown(true).forEach(finding -> text.append("Acknowledged: " + SafeText.line(finding) + "\n"));
        return text.toString();
    }

    /** The engine of this name, or the only one. Opens the engine of a component that has not used it yet. */
    Redlock redlock(@Nullable String name) {
        return service(name)
                .map(RedlockClusterService::redlock)
                .orElseGet(() -> context.getComponent(chosen(name), RedlockComponent.class)
                        .redlock());
    }

    CamelEngine engine(@Nullable String name) {
        return service(name)
                .map(service -> service.views().member().engine())
                .orElseGet(() -> context.getComponent(chosen(name), RedlockComponent.class)
                        .engine()
                        .get());
    }

    /**
     * Finds the {@link CamelEngine} around the given core engine, among the services and the components that have
     * opened one.
     */
    Optional<CamelEngine> engineOf(Redlock redlock) {
        return Stream.concat(
                        services().values().stream()
                                .map(service -> service.views().member().engine()),
                        components().values().stream()
                                .filter(component -> component.engine().report().isPresent())
                                .map(component -> component.engine().get()))
                .filter(engine -> engine.redlock().equals(redlock))
                .findFirst();
    }

    /** Finds the cluster service of this name. Empty if the name is that of a component. */
    Optional<RedlockClusterService> service(@Nullable String name) {
        return Optional.ofNullable(services().get(chosen(name)));
    }

    private String chosen(@Nullable String name) {
        Set<String> names = new TreeSet<>(services().keySet());
        boolean hasServices = !names.isEmpty();
        components().forEach((each, component) -> {
            if (!hasServices || component.engine().report().isPresent()) {
                names.add(each);
            }
        });
        if (names.isEmpty()) {
            throw new IllegalStateException(
                    "This application has no Redlock cluster service and no redlock component.");
        }
        if (name == null ? names.size() > 1 : !names.contains(name)) {
            throw new IllegalArgumentException("Set service to one of " + names + ".");
        }
        return name == null ? names.iterator().next() : name;
    }

    private List<Snapshot> ofServices() {
        return services().values().stream()
                .map(service -> snapshot(
                        service.views().report(),
                        service,
                        () -> service.views().member().engine()))
                .toList();
    }

    private Map<String, Snapshot> ofComponents() {
        Map<String, Snapshot> snapshots = new TreeMap<>();
        components()
                .forEach((name, component) -> component
                        .engine()
                        .report()
                        .ifPresent(report -> snapshots.put(name, snapshot(report, component, component.engine()))));
        return snapshots;
    }

    /** Asking an owner that is not started for its engine would open one. */
    private Snapshot snapshot(EngineReport report, StatefulService owner, Supplier<CamelEngine> engine) {
        return owner.isStarted()
                ? new Snapshot(
                        report,
                        HeldLocksReport.of(context, engine.get().redlock()),
                        OperatorActions.jobsOf(engine.get().jobs()))
                : new Snapshot(report, HeldLocksReport.NONE, List.of());
    }

    private Map<String, RedlockClusterService> services() {
        Map<String, RedlockClusterService> services = new TreeMap<>();
        for (RedlockClusterService service : context.hasServices(RedlockClusterService.class)) {
            services.put(service.views().report().service(), service);
        }
        return services;
    }

    private Map<String, RedlockComponent> components() {
        Map<String, RedlockComponent> components = new TreeMap<>();
        for (String name : context.getComponentNames()) {
            if (context.hasComponent(name) instanceof RedlockComponent component) {
                components.put(name, component);
            }
        }
        return components;
    }
}
