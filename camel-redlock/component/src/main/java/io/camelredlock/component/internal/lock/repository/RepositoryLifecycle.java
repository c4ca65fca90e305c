// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import io.camelredlock.component.internal.admin.findings.Check;
import io.camelredlock.component.internal.admin.findings.RouteFindings;
import io.camelredlock.component.internal.exchange.steps.StepErrorGuard;
import io.camelredlock.component.internal.support.camel.ContextPlugins;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.OutlineStep;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import java.lang.ref.WeakReference;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Consumer;
import org.apache.camel.Endpoint;
import org.apache.camel.Route;
import org.apache.camel.Service;
import org.apache.camel.spi.IdempotentRepository;
import org.apache.camel.support.LifecycleStrategySupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the routes and endpoints of one context for all its repositories: it refuses a route that cannot work when
 * its consumer starts, and lets go of a repository whose routes have been removed. Thread-safe.
 *
 * <p>Camel's own calls cannot tell when a repository is no longer needed. It shuts a shared repository down with the
 * first route that is removed, and never shuts down that of a folder. So a repository that has served a route or a
 * folder is retired once no route, no endpoint and no bean of the registry refers to it. A later route starts it again.
 */
public final class RepositoryLifecycle extends LifecycleStrategySupport {

    private static final Logger LOG = LoggerFactory.getLogger(RepositoryLifecycle.class);

    private final CamelContext context;
    private final RouteOutlines outlines;

    /** The repository of each bean. The values are weak too, because each refers to its bean. */
    private final Map<Object, WeakReference<RepositoryBinding>> all = Collections.synchronizedMap(new WeakHashMap<>());

    /** The repositories that have served a route or a folder, with their present routes. */
    private final Map<RepositoryBinding, Set<Route>> serving = new ConcurrentHashMap<>();

    /** The started repositories, with their names. */
    private final Map<RepositoryBinding, String> started = new ConcurrentHashMap<>();

    private volatile boolean hasRemoved;

    private RepositoryLifecycle(CamelContext context, RouteOutlines outlines) {
        this.context = context;
        this.outlines = outlines;
    }

    /** Returns the one instance of the context. */
    public static RepositoryLifecycle of(CamelContext context) {
        RouteOutlines outlines = RouteOutlines.of(context);
        return ContextPlugins.once(
                context,
                RepositoryLifecycle.class,
                () -> new RepositoryLifecycle(context, outlines),
                RepositoryLifecycle::begin);
    }

    private void begin() {
        RouteFindings.of(context).add(Check.of(RepositoryRouteCheck.class, this::risksOf));
        context.getCamelContextExtension().registerEndpointCallback((_, endpoint) -> {
            serve(endpoint, false);
            return endpoint;
        });
    }

    /**
     * Registers a repository, and connects it to the endpoints that use it already. Those may have got the bean before
     * the bean got its context.
     */
    public void add(RepositoryBinding repository) {
        all.put(repository.bean, new WeakReference<>(repository));
        context.getEndpoints().stream()
                .filter(endpoint -> usedBy(endpoint).contains(repository))
                .forEach(endpoint -> serve(endpoint, false));
    }

    /**
     * Starts a repository and registers its MBean. After a reload, the new bean has replaced the old one in the
     * registry by now, and takes over its MBean.
     */
    public void start(RepositoryBinding repository) {
        retireUnusedExcept(repository);
        started.put(repository, repository.keys().name());
        repository.registerMBean();
    }

    private List<RepositoryBinding> oursAmong(Stream<?> beans) {
        return beans.flatMap(bean -> Stream.ofNullable(all.get(bean)))
                .flatMap(weak -> Stream.ofNullable(weak.get()))
                .distinct()
                .toList();
    }

    private List<RepositoryBinding> usedBy(Endpoint endpoint) {
        return FolderOptions.of(endpoint)
                .map(folder -> oursAmong(folder.repositories().stream()))
                .orElse(List.of());
    }

    private List<RepositoryBinding> usedBy(Stream<OutlineStep> steps) {
        return oursAmong(steps.flatMap(step -> Stream.ofNullable(step.bean)));
    }

    private Set<RepositoryBinding> usedBy(Route route) {
        Set<RepositoryBinding> used = new LinkedHashSet<>(usedBy(route.getEndpoint()));
        outlines.find(route)
                .ifPresent(outline -> used.addAll(usedBy(outline.root().nested())));
        return used;
    }

    private void serve(Endpoint endpoint, boolean startsRoute) {
        for (RepositoryBinding repository : usedBy(endpoint)) {
            serving.putIfAbsent(repository, ConcurrentHashMap.newKeySet());
            repository.serve(FolderOptions.of(endpoint).orElseThrow(), startsRoute);
        }
    }

    @Override
    public void onRoutesAdd(Collection<Route> added) {
        for (Route route : added) {
            usedBy(route)
                    .forEach(repository -> serving.computeIfAbsent(repository, _ -> ConcurrentHashMap.newKeySet())
                            .add(route));
        }
    }

    private List<Risk> risksOf(RouteOutline outline) {
        Set<RepositoryBinding> concerned = usedBy(outline.route());
        concerned.addAll(usedBy(RepositoryRouteCheck.stepsBeforeUnseenCommit(outline)));
        return concerned.stream()
                .flatMap(ours -> RepositoryRouteCheck.check(ours.bean, outline).stream())
                .toList();
    }

    private Optional<Risk> refusalOf(Route route) {
        try {
            return outlines.find(route).stream()
                    .flatMap(outline -> risksOf(outline).stream())
                    .filter(risk -> risk.id() == FindingId.REPOSITORY_REFUSED)
                    .findFirst();
        } catch (RuntimeException | LinkageError unreadable) {
            return Optional.empty(); // RouteFindings meets the same failure, and reports it
        }
    }

    @Override
    public void onServiceAdd(CamelContext camel, Service service, @Nullable Route route) {
        if (!(service instanceof Consumer) || route == null) {
            return;
        }
        refusalOf(route).ifPresent(refusal -> {
            throw new IllegalArgumentException("Route '" + route.getRouteId() + "' " + refusal);
        });
        if (!usedBy(route.getEndpoint()).isEmpty()) {
            serve(route.getEndpoint(), true);
            StepErrorGuard.watchFilesOf(route);
        }
    }

    @Override
    public void onRoutesRemove(Collection<Route> removed) {
        hasRemoved = true;
        boolean wasServed = false;
        for (Route route : removed) {
            for (Set<Route> served : serving.values()) {
                wasServed |= served.remove(route);
            }
        }
        if (wasServed) {
            retireUnusedExcept(null);
        }
    }

    @Override
    public void onEndpointRemove(Endpoint endpoint) {
        if (!usedBy(endpoint).isEmpty()) {
            retireUnusedExcept(null);
        }
    }

    private void retireUnusedExcept(@Nullable RepositoryBinding starting) {
        if (!hasRemoved || context.isStopping()) {
            return;
        }
        Set<RepositoryBinding> unused = new HashSet<>();
        serving.forEach((repository, served) -> {
            if (served.isEmpty() && !repository.equals(starting)) {
                unused.add(repository);
            }
        });
        if (!unused.isEmpty()) {
            context.getEndpoints().forEach(endpoint -> usedBy(endpoint).forEach(unused::remove));
            oursAmong(context.getRegistry().findByType(IdempotentRepository.class).stream())
                    .forEach(unused::remove);
            unused.forEach(this::retire);
        }
    }

    private void retire(RepositoryBinding repository) {
        serving.remove(repository);
        String name = started.remove(repository);
        repository.unregisterMBean();
        repository.bean.stop();
        try {
            context.removeService(repository.bean);
        } catch (Exception failure) {
            LOG.warn("Camel keeps {} although its routes are gone", repository.bean, failure);
        }
        started.entrySet().stream()
                .filter(other -> other.getValue().equals(name))
                .findAny()
                .ifPresent(namesake -> namesake.getKey().registerMBean());
    }

    @Override
    public void onContextStopping(CamelContext camel) {
        started.keySet().forEach(RepositoryBinding::unregisterMBean);
        started.clear();
    }

    @Override
    public void onContextStopped(CamelContext camel) {
        oursAmong(Stream.of(all.keySet().toArray())).forEach(RepositoryBinding::reset);
        serving.clear();
        hasRemoved = false;
    }
}
