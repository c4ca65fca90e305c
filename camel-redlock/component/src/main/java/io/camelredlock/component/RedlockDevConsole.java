// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import io.camelredlock.component.internal.monitor.ComponentReport;
import io.camelredlock.component.internal.monitor.ServiceReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.annotations.DevConsole;
import org.apache.camel.support.console.AbstractDevConsole;
import org.apache.camel.util.json.JsonObject;

/** Shows leaders, locks and nodes of all engines in a context. Reads local state only. Thread-safe. */
@DevConsole(name = "redlock", displayName = "Redlock", description = "Leaderships, locks and nodes of Redlock")
public final class RedlockDevConsole extends AbstractDevConsole {

    /** Called by Camel. */
    public RedlockDevConsole() {
        super("camel", "redlock", "Redlock", "Leaderships, locks and nodes of Redlock");
    }

    @Override
    protected String doCallText(Map<String, Object> options) {
        StringBuilder text = new StringBuilder();
        services().forEach(text::append);
        components()
                .forEach((name, report) ->
                        text.append("Component ").append(name).append(", ").append(report));
        return text.isEmpty() ? "No Redlock cluster service and no component with its own engine\n" : text.toString();
    }

    @Override
    protected Map<String, Object> doCallJson(Map<String, Object> options) {
        Map<String, Object> components = new LinkedHashMap<>();
        components().forEach((name, report) -> components.put(name, report.asMap()));
        JsonObject root = new JsonObject();
        root.put("services", services().stream().map(ServiceReport::asMap).toList());
        root.put("components", components);
        return root;
    }

    private List<ServiceReport> services() {
        return getCamelContext().hasServices(RedlockClusterService.class).stream()
                .map(service -> service.views().report())
                .toList();
    }

    private Map<String, ComponentReport> components() {
        CamelContext context = getCamelContext();
        Map<String, ComponentReport> reports = new TreeMap<>();
        for (String name : context.getComponentNames()) {
            if (context.hasComponent(name) instanceof RedlockComponent component) {
                component.engine().report().ifPresent(report -> reports.put(name, report));
            }
        }
        return reports;
    }
}
