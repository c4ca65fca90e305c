// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import io.camelredlock.core.Incarnation;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.NodeInfo;
import io.camelredlock.jedis.internal.script.DataMarker;
import io.camelredlock.jedis.internal.script.MaintenanceCalls;
import io.camelredlock.jedis.internal.topology.AddressHistory;
import io.camelredlock.jedis.internal.topology.AddressHistory.Arrival;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.CommandArguments;

/**
 * Collects what {@link AddressHistory} needs to judge the master that one connection has reached by a plain address (S-D4, S-T7).
 * Used by one thread at a time.
 */
final class ArrivalCheck {

    private final AddressHistory history;
    private final MaintenanceCalls scripts;
    private final Duration longestHold;
    private final long openedNanos;
    private long startedNanos;
    private boolean showsUptime;
    private String markerIfUnused = "";
    private State state = State.UNCHECKED;

    private enum State {
        UNCHECKED,
        RETURNED,
        ACCEPTED
    }

    /** {@code openedNanos} is a time before the connection opens. */
    ArrivalCheck(AddressHistory history, MaintenanceCalls scripts, Duration longestHold, long openedNanos) {
        this.history = history;
        this.scripts = scripts;
        this.longestHold = longestHold;
        this.openedNanos = openedNanos;
    }

    /** Takes the full INFO of a master. */
    void identify(NodeInfo master, long nowNanos) {
        history.saw(master.runId(), openedNanos);
        long uptime = master.fields().count("uptime_in_seconds");
        showsUptime = uptime >= 0;
        startedNanos = nowNanos - TimeUnit.SECONDS.toNanos(uptime - 1); // Redis may round the uptime up.
        if (history.mayDateFromStart(master.wasNotPromoted() && !master.hasLostReplicas(longestHold))) {
            markerIfUnused = DataMarker.fresh(master.runId(), master.replicationId(), false);
        }
    }

    /** The call that reads the marker. The first one also dates the marker of an unused server, if that is safe. */
    CommandArguments readMarker() {
        String marker = markerIfUnused;
        markerIfUnused = "";
        return marker.isEmpty() ? scripts.readMarker() : scripts.markIfUnused(marker);
    }

    /** Judges the marker that the server has just shown. A server that has lost its replicas costs a round trip. */
    void check(NodeConnection connection, Incarnation shown, NodeInfo replication, long nodeMillis, long nowNanos) {
        String marker = shown.isMarked() ? shown.marker() : "";
        if (state != State.ACCEPTED) {
            long age = marker.isEmpty() ? 0 : nodeMillis - shown.markedMillis();
            long uptime = showsUptime ? TimeUnit.NANOSECONDS.toMillis(nowNanos - startedNanos) : age;
            boolean hasLostReplicas = replication.hasLostReplicas(longestHold);
            Arrival arrival = new Arrival(
                    shown.runId(),
                    marker,
                    Math.min(age, uptime),
                    replication.wasPromoted() || DataMarker.showsReturn(marker),
                    hasLostReplicas,
                    hasLostReplicas ? idleMillis(connection) : 0);
            State otherwise = marker.isEmpty() ? State.UNCHECKED : State.ACCEPTED;
            state = history.isReturn(arrival, nowNanos) ? State.RETURNED : otherwise;
        }
        if (state == State.ACCEPTED) {
            history.uses(shown.runId(), marker);
        }
    }

    /** Whether the server's marker may count as proof of the age of its data. */
    boolean isAccepted() {
        return state == State.ACCEPTED;
    }

    /** Whether the address has returned to this server, and its marker does not say so yet. */
    boolean isReturn() {
        return state == State.RETURNED;
    }

    Duration predecessorLag(boolean followsAnother) {
        return history.predecessorLag(followsAnother);
    }

    private long idleMillis(NodeConnection connection) {
        connection.sendCommand(scripts.readIdleTime());
        connection.flush();
        return connection.read() instanceof Long millis ? millis : Long.MAX_VALUE;
    }
}
