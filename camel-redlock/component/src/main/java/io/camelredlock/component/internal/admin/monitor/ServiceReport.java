// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A snapshot of a cluster service, from which its health check and its MBean tell operators about its nodes, members,
 * namespaces and pauses.
 *
 * @param service the label of the service
 * @param members the ids of all members of the cluster
 * @param shares how many namespaces each member should lead, by its id; empty unless the service balances
 * @param missingPartitions the ids of the partitions' routes that have been removed
 * @param routesOnFollower the ids of the routes with a ClusteredRoutePolicy that run although this member follows
 */
public record ServiceReport(
        String service,
        EngineState engine,
        boolean leaving,
        Set<String> members,
        List<NamespaceReport> namespaces,
        Map<String, Integer> shares,
        List<String> missingPartitions,
        List<String> routesOnFollower,
        List<PauseReport> pauses)
        implements EngineReport {

    /** The routes of all namespaces that do not work although this member leads. */
    List<String> idleRoutes() {
        return namespaces.stream()
                .flatMap(namespace -> namespace.idleRoutes().stream())
                .distinct()
                .toList();
    }

    public List<Map<String, Object>> pausesAsMaps() {
        return pauses.stream().map(PauseReport::asMap).toList();
    }

    @Override
    public Map<String, Object> asMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("service", service);
        map.putAll(engine.asMap());
        map.put("leaving", leaving);
        map.put("members", List.copyOf(members));
        if (!shares.isEmpty()) {
            map.put("shares", shares);
        }
        if (!missingPartitions.isEmpty()) {
            map.put("missingPartitions", missingPartitions);
        }
        if (!routesOnFollower.isEmpty()) {
            map.put("routesOnFollower", routesOnFollower);
        }
        if (!pauses.isEmpty()) {
            map.put("pauses", pausesAsMaps());
        }
        map.put("namespaces", namespaces.stream().map(NamespaceReport::asMap).toList());
        return map;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("Cluster service ").append(service);
        text.append(", ").append(engine.describe(leaving ? ", leaving" : ""));
        members.forEach(each -> text.append("  member ")
                .append(SafeText.line(each))
                .append(shareOf(each))
                .append('\n'));
        namespaces.forEach(namespace -> text.append("  ").append(namespace).append('\n'));
        pauses.forEach(pause -> text.append("  ").append(pause).append('\n'));
        if (!missingPartitions.isEmpty()) {
            text.append("  MISSING PARTITIONS ").append(missingPartitions).append('\n');
        }
        if (!routesOnFollower.isEmpty()) {
            text.append("  ROUTES RUN ON THIS FOLLOWER ")
                    .append(SafeText.line(routesOnFollower))
                    .append('\n');
        }
        return text.toString();
    }

    private String shareOf(String member) {
        return shares.containsKey(member) ? ", share " + shares.get(member) : "";
    }
}
