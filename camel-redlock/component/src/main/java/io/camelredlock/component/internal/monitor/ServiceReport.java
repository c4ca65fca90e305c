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
        String service,
        String member,
        boolean leaving,
        boolean quorum,
        Map<String, String> nodes,
        Set<String> members,
        List<NamespaceReport> namespaces)
        implements EngineReport {

    @Override
    public Map<String, Object> asMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("service", service);
        map.put("member", member);
        map.put("leaving", leaving);
        map.put("quorum", quorum);
        map.put("nodes", nodes);
        map.put("members", List.copyOf(members));
        map.put("namespaces", namespaces.stream().map(NamespaceReport::asMap).toList());
        return map;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("Cluster service ").append(service);
        text.append(", member ").append(member).append(quorum ? ", quorum" : ", NO QUORUM");
        text.append(leaving ? ", leaving\n" : "\n");
        text.append(nodeLines());
        members.forEach(each -> text.append("  member ").append(each).append('\n'));
        namespaces.forEach(namespace -> text.append("  ").append(namespace).append('\n'));
        return text.toString();
    }
}
