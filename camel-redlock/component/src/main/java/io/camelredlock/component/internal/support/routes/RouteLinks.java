// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.camel.Endpoint;
import org.apache.camel.Route;

/**
 * An index of which routes send to which, by a call or through a queue, and of their namespaces and jobs. It spares a
 * check the look at every route. Thread-safe.
 */
public final class RouteLinks {

    private record Ends(String source, List<String> targets, List<String> namespaces, List<StepUris.Job> jobs) {}

    private final Map<Route, Ends> byRoute = new HashMap<>();
    private final Map<String, Set<Route>> readers = new HashMap<>();
    private final Map<String, Set<Route>> senders = new HashMap<>();
    private final Map<String, Set<Route>> byNamespace = new HashMap<>();
    private final Map<StepUris.Job, Set<Route>> byJob = new HashMap<>();

    RouteLinks() {}

    void add(Route route, OutlineStep root) {
        Endpoint from = EndpointInspector.sourceOf(route.getEndpoint());
        List<String> targets = root.nested()
                .flatMap(step -> step.targets.stream())
                .map(RouteLinks::nameOf)
                .toList();
        add(
                route,
                new Ends(
                        nameOf(new OutlineStep.Target(from.getEndpointUri(), from)),
                        targets,
                        RouteNamespaces.namespacesOf(route).toList(),
                        root.nested().flatMap(StepUris::jobsOf).toList()));
    }

    private synchronized void add(Route route, Ends ends) {
        byRoute.put(route, ends);
        add(readers, ends.source(), route);
        ends.targets().forEach(name -> add(senders, name, route));
        ends.namespaces().forEach(name -> add(byNamespace, name, route));
        ends.jobs().forEach(job -> add(byJob, job, route));
    }

    private static <K> void add(Map<K, Set<Route>> index, K name, Route route) {
        index.computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(route);
    }

    synchronized void remove(Route route) {
        Ends ends = byRoute.remove(route);
        if (ends != null) {
            remove(readers, ends.source(), route);
            ends.targets().forEach(name -> remove(senders, name, route));
            ends.namespaces().forEach(name -> remove(byNamespace, name, route));
            ends.jobs().forEach(job -> remove(byJob, job, route));
        }
    }

    private static <K> void remove(Map<K, Set<Route>> index, K name, Route route) {
        index.computeIfPresent(name, (_, all) -> all.remove(route) && all.isEmpty() ? null : all);
    }

    /** Whether a route works under the namespace, even if a supervising controller has yet to start it. */
    public synchronized boolean hasNamespace(String name) {
        return byNamespace.containsKey(name);
    }

    /** Returns the routes that have a {@code oncePerTick} step of this job. */
    public synchronized List<Route> routesWith(StepUris.Job job) {
        return List.copyOf(byJob.getOrDefault(job, Set.of()));
    }

    /** Returns the routes that consume what a step sends to this target. */
    public List<Route> readersOf(OutlineStep.Target target) {
        String name = nameOf(target);
        synchronized (this) {
            return List.copyOf(readers.getOrDefault(name, Set.of()));
        }
    }

    /** Returns the routes with a step that sends to this one. */
    public synchronized List<Route> directSendersTo(Route route) {
        Ends ends = byRoute.get(route);
        return ends == null ? List.of() : List.copyOf(senders.getOrDefault(ends.source(), Set.of()));
    }

    /** Returns the routes that send to this one, also through others. */
    public synchronized List<Route> sendersTo(Route route) {
        Set<Route> found = new LinkedHashSet<>();
        Deque<Route> ahead = new ArrayDeque<>(List.of(route));
        while (!ahead.isEmpty()) {
            directSendersTo(ahead.pop()).stream().filter(found::add).forEach(ahead::add);
        }
        return new ArrayList<>(found);
    }

    private static String nameOf(OutlineStep.Target target) {
        Endpoint endpoint = target.endpoint();
        return endpoint != null && EndpointInspector.isOf(endpoint, "kamelet")
                ? StepUris.addressOf(endpoint.getCamelContext(), target)
                : StepUris.baseOf(target.uri());
    }
}
