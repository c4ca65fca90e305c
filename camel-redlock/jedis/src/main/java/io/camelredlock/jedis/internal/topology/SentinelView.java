// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.options.NodeAddress;
import java.time.Duration;
import java.util.List;

/**
 * One answer of a Sentinel. Immutable. <i>Steady</i> times leave out possible steps of the wall clock, which must not
 * shorten a wait.
 *
 * @param report the master that it names
 * @param run the process that answers
 * @param steadyNanos when the client began to ask
 * @param masterRunId the run id that it has read from that master; empty if it has none yet
 * @param sinceReset for how long it has at least been collecting peers
 * @param peers the other Sentinels that it knows
 */
record SentinelView(
        WitnessReport report, Run run, long steadyNanos, String masterRunId, Duration sinceReset, List<Peer> peers) {

    /** A Sentinel's run id and uptime, and the steady time at which the client had received them. */
    record Run(String id, long uptimeSeconds, long steadyNanos) {}

    /** Another Sentinel, the age of its last hello, and whether the answering one considers it down. */
    record Peer(String id, NodeAddress address, long silentNanos, boolean isDown) {}

    /** Whether this Sentinel has had a hello from the peer at or after that steady time. */
    boolean hasHeard(Peer peer, long sinceNanos) {
        return steadyNanos - peer.silentNanos() - sinceNanos >= 0;
    }
}
