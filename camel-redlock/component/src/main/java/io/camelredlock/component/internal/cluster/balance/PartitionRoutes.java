// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import io.camelredlock.component.internal.admin.findings.RouteFindings;
import io.camelredlock.component.internal.support.camel.Contexts;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.engine.CoalescingTask;
import io.camelredlock.component.internal.support.options.OptionValues;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.camel.CamelContext;
import org.apache.camel.ServiceStatus;
import org.apache.camel.model.Model;
import org.apache.camel.model.ModelLifecycleStrategySupport;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.RouteTemplateDefinition;
import org.apache.camel.spi.CamelEvent;
import org.apache.camel.support.EventNotifierSupport;
import org.apache.camel.support.LifecycleStrategySupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds one route per partition from its route template, for the option {@code partitions}. A partition is a share of
 * one source, and with a namespace for each, several members can work on that source at once. The id of the route is
 * {@code TEMPLATE-NAME}.
 */
public final class PartitionRoutes extends LifecycleStrategySupport {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionRoutes.class);

    private static final Duration RELOAD_PERIOD = Duration.ofSeconds(1);

    private final Supplier<Map<String, String>> option;

    /** The routes that have been added already. Camel keeps them when the context restarts. */
    private final Set<String> added = ConcurrentHashMap.newKeySet();

    /** Whether a reload has replaced templates, and whether it has added anything since the last check. */
    private final AtomicBoolean reloaded = new AtomicBoolean();

    private final AtomicBoolean reloading = new AtomicBoolean();
    private final ModelWatch modelWatch = new ModelWatch();
    private final ReloadWatch reloadWatch = new ReloadWatch();
    private final CoalescingTask restore = new CoalescingTask("add the partitions after a reload", this::restore);
    private volatile @Nullable CamelContext owner;

    public PartitionRoutes(Supplier<Map<String, String>> option) {
        this.option = option;
    }

    /** Checks the option, and adds the routes as soon as the context has its templates. */
    public void addTo(CamelContext context) {
        owner = context;
        PartitionsOption.warnings(option.get()).forEach(LOG::warn);
        removeFrom(context); // Camel initializes the service again at each restart
        context.addLifecycleStrategy(this);
        if (!option.get().isEmpty()) {
            modelOf(context).addModelLifecycleStrategy(modelWatch);
            context.getManagementStrategy().addEventNotifier(reloadWatch);
        }
        if (context.getStatus() == ServiceStatus.Initializing) {
            // Camel is already notifying its lifecycle strategies, and skips one that was added this late. So we call
            // ourselves.
            onContextInitializing(context);
        }
    }

    public void removeFrom(CamelContext context) {
        context.getLifecycleStrategies().remove(this);
        if (!option.get().isEmpty()) {
            modelOf(context).removeModelLifecycleStrategy(modelWatch);
            context.getManagementStrategy().removeEventNotifier(reloadWatch);
        }
    }

    /**
     * Adds the routes again after a reload of route files. Camel sends no event for a file that has only templates, so
     * a reload counts as over when it has added nothing for one period.
     */
    public void followReloads(CamelContext context, CamelEngine engine) {

        engine.repeat(RELOAD_PERIOD, "check for reloaded templates", () -> {
            if (!reloading.getAndSet(false) && context.isStarted() && reloaded.getAndSet(false)) {
                restore.signal(engine.routes());
            }
        });
    }

    /** Returns the sorted ids of the partitions' routes that the context no longer has. */
    public List<String> missing(CamelContext context) {
        return added.stream()
                .filter(id -> context.getRouteController().getRouteStatus(id) == null)
                .sorted()
                .toList();
    }

    private void restore() {
        CamelContext context = Objects.requireNonNull(owner);
        Set<String> missing = Set.copyOf(missing(context));
        addRoutes(context, missing::contains);
    }

    private static Model modelOf(CamelContext context) {
        return Contexts.modelOf(context);
    }

    @Override
    public void onContextInitializing(CamelContext context) {
        addRoutes(context, id -> !added.contains(id));
    }

    /**
     * Adds the routes that are still missing, and warns of partitions that every member runs. A cluster service that is
     * added to an initialized context gets its routes only now.
     */
    @Override
    public void onContextStarted(CamelContext context) {
        addRoutes(context, id -> !added.contains(id));
        reloaded.set(false); // the templates of the start are no reload
        List<String> everywhere = context.getRoutes().stream()
                .filter(route -> added.contains(route.getRouteId()))
                .filter(route -> RouteNamespaces.namespacesOf(route).findAny().isEmpty())
                .map(route -> route.getRouteId())
                .toList();
        if (!everywhere.isEmpty()) {
            LOG.warn(
                    "Every member runs the partitions {}. To run each once, start the template's endpoint with"
                            + " master:NAME-{{partition}}:",
                    everywhere);
        }
    }

    private void addRoutes(CamelContext context, Predicate<String> wantedId) {
        PartitionsOption.parse(option.get()).forEach((key, names) -> {
            String template = templateOf(context, key);
            names.stream()
                    .filter(name -> wantedId.test(template + "-" + name))
                    .forEach(name -> createRoute(context, template, name));
        });
    }

    /**
     * Finds the template that the key names. Case and dashes may differ, because environment variables and camel-main
     * 4.22 do not keep them.
     */
    private static String templateOf(CamelContext context, String key) {
        List<String> all = modelOf(context).getRouteTemplateDefinitions().stream()
                .map(RouteTemplateDefinition::getId)
                .toList();
        List<String> matches = all.contains(key)
                ? List.of(key)
                : all.stream()
                        .filter(id -> OptionValues.letters(id).equals(OptionValues.letters(key)))
                        .toList();
        if (matches.size() != 1) {
            throw new IllegalArgumentException(
                    "partitions." + key + " must name one route template. The context has " + all);
        }
        return matches.getFirst();
    }

    private void createRoute(CamelContext context, String template, String name) {
        String id = template + "-" + name;
        RouteFindings.of(context).addPartition(id, template);
        try {
            context.addRouteFromTemplate(id, template, id + "-", null, Map.of("partition", name));
            added.add(id);
        } catch (Exception failed) {
            throw new IllegalArgumentException(
                    "partitions." + template + " cannot create the route " + id + ": " + failed.getMessage(), failed);
        }
    }

    private final class ModelWatch extends ModelLifecycleStrategySupport {

        @Override
        public void onAddRouteTemplateDefinition(RouteTemplateDefinition template) {
            reloading.set(true);
            reloaded.set(true);
        }

        @Override
        public void onAddRouteDefinition(RouteDefinition route) {
            reloading.set(true);
        }
    }

    /**
     * Adds the routes again after a reload of the context, which keeps the templates but removes the routes that were
     * made from them.
     */
    private final class ReloadWatch extends EventNotifierSupport {

        ReloadWatch() {
            setIgnoreExchangeEvents(true);
        }

        @Override
        public void notify(CamelEvent event) {
            if (event instanceof CamelEvent.CamelContextReloadedEvent) {
                restore.signal(Runnable::run);
            }
        }
    }
}
