// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.monitor;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A snapshot of a cluster service.
 *
 * @param service the label of the service
 * @param members the ids of all members of the cluster
 */
public record ServiceReport(
        String service, EngineState engine, boolean leaving, Set<String> members, List<NamespaceReport> namespaces)
        implements EngineReport {

    @Override
    public Map<String, Object> asMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("service", service);
        map.putAll(engine.asMap());
        map.put("leaving", leaving);
        map.put("members", List.copyOf(members));
        map.put("namespaces", namespaces.stream().map(NamespaceReport::asMap).toList());
        return map;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("Cluster service ").append(service);
        text.append(", ").append(engine.describe(leaving ? ", leaving" : ""));
        members.forEach(each -> text.append("  member ").append(each).append('\n'));
        namespaces.forEach(namespace -> text.append("  ").append(namespace).append('\n'));
        return text.toString();
    }
}
