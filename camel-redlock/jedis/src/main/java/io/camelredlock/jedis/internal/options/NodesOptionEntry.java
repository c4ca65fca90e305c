// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.options;

import static java.util.stream.Collectors.joining;

import java.util.List;

/**
 * One entry of the option {@code nodes}. Immutable.
 *
 * @param kind what the addresses lead to
 * @param addresses the server, the Sentinels, or the nodes through which the client discovers a Redis Cluster
 * @param masterName the name under which the Sentinels monitor the master; empty for the other kinds
 */
public record NodesOptionEntry(Kind kind, List<NodeAddress> addresses, String masterName) {

    /** The ways to find a master. */
    public enum Kind {
        ADDRESS,
        SENTINEL,
        CLUSTER
    }

    public boolean tls() {
        return addresses.getFirst().tls();
    }

    /** Identifies the entry, with or without TLS and in whatever order the user wrote its addresses. */
    public String name() {
        List<String> sorted =
                addresses.stream().map(NodeAddress::toString).sorted().toList();
        return switch (kind) {
            case ADDRESS -> sorted.getFirst();
            case SENTINEL -> String.join("+", sorted) + "#" + masterName;
            case CLUSTER -> sorted.getFirst() + "/cluster";
        };
    }

    /** The normal form, which the parser reads back. */
    @Override
    public String toString() {
        String scheme = tls() ? "rediss" : "redis";
        String hosts = addresses.stream().map(NodeAddress::toString).collect(joining(","));
        return switch (kind) {
            case ADDRESS -> addresses.getFirst().uri();
            case SENTINEL -> scheme + "-sentinel://" + hosts + "#" + masterName;
            case CLUSTER -> scheme + "-cluster://" + hosts;
        };
    }
}
