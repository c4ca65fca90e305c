// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import io.camelredlock.core.spi.Incarnation;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.NodeInfo;
import io.camelredlock.jedis.internal.options.NodeAddress;
import io.camelredlock.jedis.internal.script.DataMarker;
import io.camelredlock.jedis.internal.script.MaintenanceCalls;
import io.camelredlock.jedis.internal.topology.AddressHistory;
import io.camelredlock.jedis.internal.topology.AddressHistory.Arrival;
import io.camelredlock.jedis.internal.topology.LastMemberTraces;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Collects what {@link AddressHistory} needs to judge the master that one connection has reached by a plain address
 * (S-D4, S-T7). The result says whether the server's <i>marker</i>, the key that identifies its data, may count as
 * proof of the age of that data. Used by one thread at a time.
 */
final class NewMasterCheck {

    /** The spellings of this machine. Any other name may lead elsewhere tomorrow. */
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|::1|(0{1,4}:){7}0{0,3}1");

    private final AddressHistory history;
    private final NodeAddress address;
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
    NewMasterCheck(
            AddressHistory history,
            NodeAddress address,
            MaintenanceCalls scripts,
            Duration longestHold,
            long openedNanos) {
        this.history = history;
        this.address = address;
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
        boolean isLocal =
                LOOPBACK.matcher(address.host()).matches() && master.fields().count("tcp_port") == address.port();
        if (history.mayDateFromStart(master.wasNotPromoted() && !master.hasLostReplicas(longestHold), isLocal)) {
            markerIfUnused = DataMarker.fresh(master.runId(), master.replicationId(), false);
        }
    }

    /**
     * Returns the call that reads the marker key. On a server that has never granted a lock, the first call also writes
     * one that dates from the server's start, if that is safe.
     */
    MaintenanceCalls.MarkerCall readMarker() {
        String marker = markerIfUnused;
        markerIfUnused = "";
        return marker.isEmpty() ? scripts.readMarker() : scripts.markIfUnused(marker);
    }

    /**
     * Judges whether locks may live on another server, given the marker key that this one has just shown. A server that
     * has lost its replicas costs a further round trip.
     */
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

    /**
     * Whether the address has led to another server and returned to this one, and the marker key does not say so yet.
     */
    boolean isReturn() {
        return state == State.RETURNED;
    }

    Duration predecessorLag(boolean followsAnother) {
        return history.predecessorLag(followsAnother);
    }

    Duration confirmationLag(boolean hasLostReplicas) {
        return history.confirmationLag(hasLostReplicas);
    }

    private long idleMillis(NodeConnection connection) {
        connection.sendCommand(scripts.readLastUse());
        connection.flush();
        return connection.read() instanceof List<?> reply
                        && reply.size() == 3
                        && reply.get(0) instanceof Long noteAge
                        && reply.get(1) instanceof Long maxTtl
                        && reply.get(2) instanceof Long left
                ? new LastMemberTraces(noteAge, maxTtl, left).idleMillis()
                : Long.MAX_VALUE;
    }
}
