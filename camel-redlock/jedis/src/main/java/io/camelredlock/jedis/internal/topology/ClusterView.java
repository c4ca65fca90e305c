// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.connection.NodeAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * One reply to {@code CLUSTER NODES} (S-K2). Immutable.
 *
 * @param reports the owner of each cell that has one
 * @param witnesses the nodes to ask according to this reply. It includes the answering node only if that is the whole cluster, so the
 *     client stops asking a node that all others have forgotten
 * @param nodeIds the ids of all nodes that the answering one knows
 * @param askedNanos when the client began to ask
 */
record ClusterView(
        Map<Cell, WitnessReport> reports, List<NodeAddress> witnesses, List<String> nodeIds, long askedNanos) {

    /** Reads the reply of the node at that address. */
    static ClusterView parse(String reply, NodeAddress asked, long askedNanos) {
        List<Line> nodes = reply.lines()
                .map(line -> new Line(List.of(line.split(" "))))
                .filter(Line::isMember)
                .toList();
        Line self = nodes.stream()
                .filter(node -> node.has("myself"))
                .findFirst()
                .orElseThrow(() -> new JedisConnectionException("its reply to CLUSTER NODES does not include itself"));
        Map<Cell, WitnessReport> reports = new EnumMap<>(Cell.class);
        List<NodeAddress> witnesses = new ArrayList<>();
        for (Line node : nodes) {
            if (node.has("noaddr")) {
                continue;
            }
            // A node may not know its own address.
            NodeAddress address = node.equals(self) ? asked : node.address(asked.tls());
            if (!node.equals(self) || nodes.size() == 1) {
                witnesses.add(address);
            }
            WitnessReport report =
                    new WitnessReport(self.id(), new Master(address, node.epoch()), nodes.size(), askedNanos);
            Stream.of(Cell.values()).filter(cell -> node.owns(cell.slot())).forEach(cell -> reports.put(cell, report));
        }
        return new ClusterView(reports, witnesses, nodes.stream().map(Line::id).toList(), askedNanos);
    }

    Optional<WitnessReport> report(Cell cell) {
        return Optional.ofNullable(reports.get(cell));
    }

    /** The fields {@code id ip:port@bus[,hostname] flags master ping pong epoch link slots…}. */
    private record Line(List<String> fields) {

        private static final int FIRST_SLOTS = 8;

        boolean isMember() {
            return fields.size() >= FIRST_SLOTS && !has("handshake");
        }

        String id() {
            return fields.get(0);
        }

        boolean has(String flag) {
            return List.of(fields.get(2).split(",")).contains(flag);
        }

        String epoch() {
            return fields.get(6);
        }

        /** Prefers an announced host name, because certificates are issued for it. */
        NodeAddress address(boolean tls) {
            String[] names = fields.get(1).toLowerCase(Locale.ROOT).split(",", -1);
            String endpoint = names[0].split("@", -1)[0];
            int colon = endpoint.lastIndexOf(':');
            String host = names.length > 1 && !names[1].isEmpty() ? names[1] : endpoint.substring(0, colon);
            return new NodeAddress(host, Integer.parseInt(endpoint.substring(colon + 1)), tls);
        }

        /** Entries in brackets describe a migration, which does not change the owner until it ends. */
        boolean owns(int slot) {
            return fields.stream()
                    .skip(FIRST_SLOTS)
                    .filter(range -> !range.startsWith("["))
                    .map(range -> range.split("-", -1))
                    .anyMatch(ends ->
                            Integer.parseInt(ends[0]) <= slot && slot <= Integer.parseInt(ends[ends.length - 1]));
        }
    }
}
