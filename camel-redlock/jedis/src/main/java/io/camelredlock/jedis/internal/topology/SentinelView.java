// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.connection.NodeAddress;
import java.util.List;
import java.util.function.Predicate;

/**
 * One answer of a Sentinel. Immutable.
 *
 * @param report the master that it names
 * @param isSettled whether it has run for longer than any lease lasts (S-M5)
 * @param peers the other Sentinels that it knows
 */
record SentinelView(WitnessReport report, boolean isSettled, List<Peer> peers) {

    /** Another Sentinel, and whether the answering one has had a hello from it since it settled. */
    record Peer(String id, NodeAddress address, boolean isHeard) {}

    /**
     * Says why this Sentinel does not count; empty if it does. A restarted Sentinel may have forgotten a fail-over. It knows of it again
     * once it has heard a member of every possible majority (S-M5).
     *
     * @param isListed recognizes the peers that are known to be in the client's list
     */
    String objection(Predicate<Peer> isListed) {
        int listed = report.witnesses();
        if (listed == 1 && !peers.isEmpty()) {
            return "it is one of " + (peers.size() + 1)
                    + " Sentinels; list the address of each (in Kubernetes the pods, not their service)";
        }
        if (!isSettled) {
            return "it started less than maxTtl ago and does not count yet";
        }
        int needed = Math.min(listed - listed / 2, listed - 1);
        return heardListedPeers(isListed) >= needed
                ? ""
                : "since its start it still needs a hello from " + needed + " of the other listed Sentinels";
    }

    /** The client cannot know the id of a Sentinel that it never reached. Any unrecognized peer may be that one, so assume the silent ones. */
    private long heardListedPeers(Predicate<Peer> isListed) {
        List<Peer> recognized = peers.stream().filter(isListed).toList();
        List<Peer> others = peers.stream().filter(isListed.negate()).toList();
        long unrecognized = Math.min(report.witnesses() - 1 - recognized.size(), others.size());
        long silent = others.size() - heard(others);
        return heard(recognized) + Math.max(0, unrecognized - silent);
    }

    private static long heard(List<Peer> peers) {
        return peers.stream().filter(Peer::isHeard).count();
    }
}
