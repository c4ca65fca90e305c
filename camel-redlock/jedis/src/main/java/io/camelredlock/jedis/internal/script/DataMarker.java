// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.spi.Incarnation;
import io.camelredlock.jedis.internal.connection.NodeInfo;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/**
 * Creates and interprets a node's <i>marker</i>, a key with the value {@code random:runId:replicationId:nodeTimeMs}. It
 * identifies the node's data, so a missing or foreign marker shows that the node may have lost keys (S-T2). Stateless.
 */
public final class DataMarker {

    private static final int RANDOM_DIGITS = 16;

    /**
     * A digit after the random part of a marker, which says that the address has led elsewhere and returned to the
     * server (S-D4).
     */
    private static final String RETURNED = "a";

    /** A time before every lock. */
    private static final String SINCE_EVER = ":0";

    /** Takes the place of an id that the server hides (S-T9). */
    public static final String HIDDEN = "hidden";

    private DataMarker() {}

    /**
     * The data set of a server that stores this marker. A backup, a first replica or a freed backlog gives a master a
     * new replication id but leaves its data alone, so the id in the marker stands unless the server has been a
     * replica.
     */
    public static Incarnation of(String runId, NodeInfo replication, String stored) {
        return of(runId, replication.replicationId(), replication.wasNotPromoted(), stored);
    }

    /**
     * Like {@link #of}, identifies the data set of a server, but one that may hide its ids. Without a run id, a new
     * replication id is the only sign of a restart. Another member may see an id that is hidden from this one, so the
     * id in the marker stands. Otherwise the two would replace each other's marker for ever.
     */
    public static Incarnation ofHiding(String runId, NodeInfo replication, String stored) {
        String shown = replication.replicationId();
        boolean hidesRunId = runId.equals(HIDDEN);
        boolean mayContinue = shown.isEmpty() || (replication.wasNotPromoted() && !hidesRunId);
        String replicationId = shown.isEmpty() ? HIDDEN : shown;
        Incarnation marked = of(hidesRunId ? field(stored, 1) : runId, replicationId, mayContinue, stored);
        return marked.isMarked() ? marked : new Incarnation(stored, runId, replicationId);
    }

    private static Incarnation of(String runId, String replicationId, boolean mayContinue, String stored) {
        Incarnation continued = new Incarnation(stored, runId, field(stored, 2));
        return continued.isMarked() && mayContinue ? continued : new Incarnation(stored, runId, replicationId);
    }

    private static String field(String marker, int index) {
        String[] fields = marker.split(":", -1);
        return index < fields.length ? fields[index] : "";
    }

    /** A new marker, to which the node adds its time. */
    public static String fresh(String runId, String replicationId, boolean isReturn) {
        return String.format(
                "%016x%s:%s:%s", new SecureRandom().nextLong(), isReturn ? RETURNED : "", runId, replicationId);
    }

    /** Whether a member wrote this marker because the address had returned to the server. */
    public static boolean showsReturn(String marker) {
        return marker.startsWith(RETURNED + ":", RANDOM_DIGITS);
    }

    /** Writes a marker that is older than every lock, on a node that has never served. */
    public static void markKnownEmpty(Jedis node, KeyNames keys) {
        NodeInfo found = NodeInfo.of(List.of(bytes(node.info("server")), bytes(node.info("replication"))));
        if (!found.mayVote() || found.runId().isEmpty() || found.replicationId().isEmpty()) {
            throw new IllegalStateException("the node cannot be marked as known to be empty: "
                    + (found.mayVote() ? "its INFO lacks run_id or master_replid" : found.refusal()));
        }
        if (!node.exists(keys.config())) {
            String marker = fresh(found.runId(), found.replicationId(), false) + SINCE_EVER;
            node.set(keys.marker(), marker, SetParams.setParams().nx());
        }
        Incarnation stored = of(found.runId(), found, Objects.requireNonNullElse(node.get(keys.marker()), ""));
        if (!stored.isMarked() || stored.markedMillis() != 0) {
            throw new IllegalStateException("the node cannot be marked as known to be empty: it has served before");
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
