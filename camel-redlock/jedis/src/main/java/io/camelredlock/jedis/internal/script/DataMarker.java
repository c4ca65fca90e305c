// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.jedis.internal.connection.NodeInfo;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/**
 * The identity of one data set, as the node's marker stores it (S-T2): {@code random:runId:replicationId:nodeTimeMs}. Immutable.
 *
 * @param runId identifies the server's process
 * @param replicationId the server's replication id when the data set began
 */
public record DataMarker(String runId, String replicationId) {

    private static final Pattern TEXT = Pattern.compile("[0-9a-f]+:([^:]+):([^:]+):\\d{1,15}");

    /** A time before every lock. */
    private static final String SINCE_EVER = ":0";

    /**
     * The data set of a server that stores this marker. A backup, a first replica or a freed backlog gives a master a new replication
     * id but leaves its data alone, so the id in the marker stands unless the server has been a replica.
     */
    public static DataMarker of(String runId, NodeInfo replication, String stored) {
        Matcher marker = TEXT.matcher(stored);
        boolean isSameData = marker.matches() && marker.group(1).equals(runId) && replication.wasNotPromoted();
        return new DataMarker(runId, isSameData ? marker.group(2) : replication.replicationId());
    }

    /** Whether the server showed both ids. Without them a marker is neither right nor wrong. */
    public boolean isKnown() {
        return !runId.isEmpty() && !replicationId.isEmpty();
    }

    /** Whether the text is a marker of this data set. */
    public boolean isRight(String text) {
        Matcher marker = TEXT.matcher(text);
        return marker.matches()
                && marker.group(1).equals(runId)
                && marker.group(2).equals(replicationId);
    }

    /** A new marker, to which the node adds its time. */
    public String fresh() {
        return String.format("%016x:%s:%s", new SecureRandom().nextLong(), runId, replicationId);
    }

    /** Writes a marker that is older than every lock, on a node that has never served. */
    public static void markKnownEmpty(Jedis node, Keys keys) {
        NodeInfo found = NodeInfo.of(List.of(bytes(node.info("server")), bytes(node.info("replication"))));
        DataMarker marker = new DataMarker(found.runId(), found.replicationId());
        if (!found.mayVote() || !marker.isKnown()) {
            throw new IllegalStateException("the node cannot be marked as known to be empty: "
                    + (found.mayVote() ? "its INFO lacks run_id or master_replid" : found.refusal()));
        }
        boolean isUnused = !node.exists(keys.config())
                && node.set(
                                keys.marker(),
                                marker.fresh() + SINCE_EVER,
                                SetParams.setParams().nx())
                        != null;
        if (!isUnused && !isSinceEver(found, node.get(keys.marker()))) {
            throw new IllegalStateException("the node cannot be marked as known to be empty: it has served before");
        }
    }

    private static boolean isSinceEver(NodeInfo found, @Nullable String text) {
        return text != null && of(found.runId(), found, text).isRight(text) && text.endsWith(SINCE_EVER);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
