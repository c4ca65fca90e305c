// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.options;

import io.camelredlock.core.spi.Digests;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Derives the default {@code clusterId} from the list of nodes (S-N3). The nodes refuse a member with another id,
 * because members with different lists could each reach a quorum of their own. Stateless.
 */
public final class ClusterId {

    private ClusterId() {}

    /** Hashes the nodes, ignoring their order. */
    public static String of(List<String> nodes) {
        String sorted = String.join(",", names(nodes));
        return Digests.hex("SHA-256", sorted.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
    }

    /** The id of clients that still use {@code previousNodes}. An explicit id does not change. */
    public static String previous(String id, List<String> nodes, List<String> previousNodes) {
        return previousNodes.isEmpty() || isGiven(id, nodes) ? id : of(previousNodes);
    }

    /** Whether the user set an id other than the default. */
    public static boolean isGiven(String id, List<String> nodes) {
        return !id.equals(of(nodes));
    }

    /**
     * The sorted names of the entries. Clients may discover a Redis Cluster through different nodes, so its addresses
     * are left out.
     */
    public static List<String> names(List<String> nodes) {
        return NodesOptionParser.parse(nodes).stream()
                .map(uri -> uri.kind() == NodesOptionEntry.Kind.CLUSTER ? "redis-cluster" : uri.name())
                .sorted()
                .toList();
    }
}
