// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.options.NodeAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * The reply of one node to {@code CLUSTER NODES} (S-K2). Immutable.
 *
 * @param selfId the id of the answering node
 * @param nodes the addresses of each node that it knows, itself included, by id. An announced host name comes before
 *     the IP address
 * @param owners the master that owns each of our three hash slots, if it has one
 */
record ClusterView(String selfId, Map<String, List<NodeAddress>> nodes, Map<ClusterCell, Owner> owners) {

    /** A master and its configuration epoch. */
    record Owner(String id, String epoch) {}

    // The fields of a line: id, ip:port@bus[,hostname], flags, master, ping, pong, epoch, link, slots…
    private static final int ID = 0;
    private static final int ADDRESS = 1;
    private static final int FLAGS = 2;
    private static final int EPOCH = 6;
    private static final int FIRST_SLOTS = 8;

    static ClusterView parse(String reply, boolean tls) {
        String selfId = "";
        Map<String, List<NodeAddress>> nodes = new HashMap<>();
        Map<ClusterCell, Owner> owners = new EnumMap<>(ClusterCell.class);
        for (String line : reply.lines().toList()) {
            String[] fields = line.split(" ", -1);
            if (fields.length < FIRST_SLOTS || fields[FLAGS].contains("handshake")) {
                continue;
            }
            if (fields[FLAGS].contains("myself")) {
                selfId = fields[ID];
            }
            nodes.put(fields[ID], fields[FLAGS].contains("noaddr") ? List.of() : addresses(fields[ADDRESS], tls));
            for (ClusterCell cell : ClusterCell.values()) {
                if (owns(fields, cell.slot())) {
                    owners.put(cell, new Owner(fields[ID], fields[EPOCH]));
                }
            }
        }
        if (selfId.isEmpty()) {
            throw new JedisConnectionException("its reply to CLUSTER NODES does not include itself");
        }
        return new ClusterView(selfId, nodes, owners);
    }

    /**
     * Parses a node's host name and IP address. Either may be missing: a node that has met no other does not know its
     * own IP address.
     */
    private static List<NodeAddress> addresses(String field, boolean tls) {
        String[] names = field.toLowerCase(Locale.ROOT).split(",", -1);
        String endpoint = names[0].split("@", -1)[0];
        int colon = endpoint.lastIndexOf(':');
        int port = Integer.parseInt(endpoint.substring(colon + 1));
        List<NodeAddress> addresses = new ArrayList<>();
        if (names.length > 1 && !names[1].isEmpty()) {
            addresses.add(new NodeAddress(names[1], port, tls));
        }
        if (colon > 0) {
            addresses.add(new NodeAddress(endpoint.substring(0, colon), port, tls));
        }
        return addresses;
    }

    /**
     * Whether the node of this line owns the slot. Entries in brackets describe a migration, which does not change the
     * owner until it ends.
     */
    private static boolean owns(String[] fields, int slot) {
        for (int i = FIRST_SLOTS; i < fields.length && !fields[i].startsWith("["); i++) {
            String[] ends = fields[i].split("-", -1);
            if (Integer.parseInt(ends[0]) <= slot && slot <= Integer.parseInt(ends[ends.length - 1])) {
                return true;
            }
        }
        return false;
    }
}
