// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.balance;

import io.camelredlock.component.internal.routes.NamespaceRoutes;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.camel.CamelContext;
import org.apache.camel.ServiceStatus;
import org.apache.camel.model.Model;
import org.apache.camel.model.RouteTemplateDefinition;
import org.apache.camel.support.LifecycleStrategySupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds one route per partition from its route template. The id of the route is {@code TEMPLATE-NAME}. */
public final class PartitionRoutes extends LifecycleStrategySupport {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionRoutes.class);

    private final Supplier<Map<String, String>> option;

    /** Camel keeps the routes when the context restarts. */
    private final Set<String> added = ConcurrentHashMap.newKeySet();

    public PartitionRoutes(Supplier<Map<String, String>> option) {
        this.option = option;
    }

    /** Checks the option, and adds the routes as soon as the context has its templates. */
    public void addTo(CamelContext context) {
        Partitions.parse(option.get());
        context.addLifecycleStrategy(this);
        if (context.getStatus() == ServiceStatus.Initializing) {
            addRoutes(context); // Camel is already calling onContextInitializing, and skips a strategy that is this new
        }
    }

    @Override
    public void onContextInitializing(CamelContext context) {
        addRoutes(context);
    }

    /** A cluster service that is added to an initialized context gets its routes only now. */
    @Override
    public void onContextStarted(CamelContext context) {
        addRoutes(context);
        List<String> everywhere = context.getRoutes().stream()
                .filter(route -> added.contains(route.getRouteId()))
                .filter(route -> NamespaceRoutes.namespacesOf(route).findAny().isEmpty())
                .map(route -> route.getRouteId())
                .toList();
        if (!everywhere.isEmpty()) {
            LOG.warn(
                    "Every member runs the partitions {}. To run each once, start the template's endpoint with"
                            + " master:NAME-{{partition}}:",
                    everywhere);
        }
    }

    private void addRoutes(CamelContext context) {
        Partitions.parse(option.get()).forEach((key, names) -> {
            String template = templateOf(context, key);
            names.forEach(name -> addRoute(context, template, name));
        });
    }

    /** Case and dashes may differ, because environment variables and camel-main 4.22 do not keep them. */
    private static String templateOf(CamelContext context, String key) {
        List<String> all =
                context.getCamelContextExtension().getContextPlugin(Model.class).getRouteTemplateDefinitions().stream()
                        .map(RouteTemplateDefinition::getId)
                        .toList();
        List<String> matches = all.contains(key)
                ? List.of(key)
                : all.stream().filter(id -> letters(id).equals(letters(key))).toList();
        if (matches.size() != 1) {
            throw new IllegalArgumentException(
                    "partitions." + key + " must name one route template. The context has " + all);
        }
        return matches.get(0);
    }

    private static String letters(String id) {
        return id.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT);
    }

    private void addRoute(CamelContext context, String template, String name) {
        String id = template + "-" + name;
        if (added.contains(id)) {
            return;
        }
        try {
            context.addRouteFromTemplate(id, template, id + "-", null, Map.of("partition", name));
            added.add(id);
        } catch (Exception failed) {
            throw new IllegalArgumentException(
                    "partitions." + template + " cannot create the route " + id + ": " + failed.getMessage(), failed);
        }
    }
}
