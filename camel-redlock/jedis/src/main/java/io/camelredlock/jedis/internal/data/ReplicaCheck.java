// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import io.camelredlock.jedis.internal.connection.InfoReply;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.NodeInfo;
import io.camelredlock.jedis.internal.connection.RedisCommand;
import java.time.Duration;
import java.util.List;

/**
 * Counts the replicas of one master for the roll call, because a missing one may have replaced it (S-J6, S-J8). Every
 * reply asks, so it keeps its answer until the server's INFO changes. Used by one thread at a time.
 */
final class ReplicaCheck {

    /** The count of a server that has had replicas, and hears from none any more. */
    static final int ALL_LOST = -1;

    /** A replica reports every second. One that has been silent for longer than this may have been promoted. */
    private static final Duration SILENCE = Duration.ofSeconds(2);

    private NodeInfo replication = NodeInfo.of(List.of());
    private long syncs;
    private long examinedSyncs;
    private boolean hadOnlyBackups;
    private int count;

    /** Returns how many replicas have all data and report to the server, or {@link #ALL_LOST}. */
    int count() {
        return count;
    }

    void readReplication(NodeInfo shown) {
        replication = shown;
        recount();
    }

    /** Takes the statistics of the server. Counters that it hides count as a replica that it has served. */
    void readCounters(InfoReply stats) {
        long served = Math.abs(stats.count("sync_full")) + Math.abs(stats.count("sync_partial_ok"));
        if (served != syncs) {
            syncs = served;
            hadOnlyBackups = false;
            recount();
        }
    }

    /**
     * Asks a server that seems to have lost its replicas whether those were only backups, once after each of them. A
     * replica sends PSYNC, and {@code redis-cli --rdb} sends SYNC. No other reply may be outstanding.
     */
    void examineLoss(NodeConnection connection) {
        if (count == ALL_LOST && syncs != examinedSyncs) {
            examinedSyncs = syncs;
            connection.send(RedisCommand.INFO, "commandstats");
            connection.flush();
            InfoReply calls = connection.read() instanceof byte[] text ? InfoReply.NONE.and(text) : InfoReply.NONE;
            hadOnlyBackups = !calls.field("cmdstat_sync", "").isEmpty()
                    && calls.field("cmdstat_psync", "").isEmpty();
            recount();
        }
    }

    /** A promoted server looks as if it had lost its replicas, even if it has never served one. */
    private void recount() {
        boolean hadReplicas = (syncs > 0 || replication.wasNotPromoted()) && !hadOnlyBackups;
        count = hadReplicas && replication.hasLostReplicas(SILENCE) ? ALL_LOST : replication.onlineReplicas(SILENCE);
    }
}
