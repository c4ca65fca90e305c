// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.options.NodeAddress;
import io.camelredlock.jedis.internal.topology.SentinelView.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which of the listed Sentinels count, and for which master (S-M5, S-M6). A restarted Sentinel may have
 * forgotten a fail-over, and its vote could lead the member back to the old master. Not thread-safe.
 */
final class SentinelVotes {

    /** After this time a Sentinel knows its peers, because they greet each other every two seconds. */
    private static final Duration PEERS_KNOWN_AFTER = Duration.ofSeconds(5);

    private final List<NodeAddress> listed;
    private final Duration longestHold;
    private final Map<NodeAddress, SentinelHistory> byAddress = new HashMap<>();
    private final List<SentinelHistory> sentinels = new ArrayList<>();
    private boolean isOneOfSeveral;

    SentinelVotes(List<NodeAddress> listed, Duration longestHold) {
        this.listed = listed;
        this.longestHold = longestHold;
    }

    /** Takes the latest answer from a listed address. */
    void answered(NodeAddress address, SentinelView view) {
        SentinelHistory known = byAddress.get(address);
        if (known == null) {
            known = new SentinelHistory(view, longestHold);
            byAddress.put(address, known);
            sentinels.add(known);
        } else {
            known.answered(view);
        }
        // A list of one address is refused once its Sentinel shows a peer. The refusal lasts, because SENTINEL RESET
        // hides the peers again.
        isOneOfSeveral |= listed.size() == 1 && !view.peers().isEmpty();
        for (SentinelHistory sentinel : sentinels) {
            if (!sentinel.isConfirmed() && sentinel.isSettled() && isUpToDate(sentinel)) {
                sentinel.confirm();
            }
        }
    }

    /** The latest report of each Sentinel that counts. All that name one server use one address for it. */
    List<WitnessReport> reports() {
        List<WitnessReport> reports = new ArrayList<>();
        for (SentinelHistory sentinel : sentinels) {
            if (sentinel.isConfirmed() && !isOneOfSeveral) {
                WitnessReport report = sentinel.view().report();
                reports.add(
                        new WitnessReport(sentinel.id(), commonAddress(sentinel), listed.size(), report.askedNanos()));
            }
        }
        return reports;
    }

    /**
     * Whether a connection to this master may be used. An address that only a minority names, such as a loopback
     * address, may lead the member elsewhere than those Sentinels, so it must lead to the run id that they report.
     */
    boolean accepts(MasterAddress master, String runId) {
        return 2 * naming(master) > listed.size() || sentinels.stream().anyMatch(sentinel -> sentinel.hasSeen(runId));
    }

    /** Tells an operator what the Sentinel at this address names, or why it does not count. */
    String describe(NodeAddress address) {
        SentinelHistory sentinel = byAddress.get(address);
        if (sentinel == null) {
            return "no answer yet";
        }
        if (isOneOfSeveral) {
            return "it is one of several Sentinels; list the address of each (in Kubernetes the pods, not their"
                    + " service) and restart this member";
        }
        if (sentinels.stream().filter(other -> other.id().equals(sentinel.id())).count() > 1) {
            return "another listed address leads to the same Sentinel";
        }
        if (!sentinel.isSettled()) {
            return "it started recently, and counts once it has run for " + longestHold.toSeconds() + " s";
        }
        return sentinel.isConfirmed() ? "last named " + sentinel.view().report().master() : missingNews(sentinel);
    }

    private String missingNews(SentinelHistory sentinel) {
        if (listed.size() == 1) {
            return "it was just reset, and counts in a few seconds unless it finds other Sentinels";
        }
        Set<String> heard = heardFrom(sentinel);
        return listed.stream()
                .filter(address -> !heard.contains(identity(address)))
                .map(NodeAddress::toString)
                .collect(Collectors.joining(
                        ", ",
                        "it was restarted or reset, so it may have missed a fail-over, and still needs a hello from ",
                        ": start or reconnect that Sentinel"));
    }

    /**
     * Whether the Sentinel is known to have missed no fail-over. A restarted one may have forgotten a fail-over that it
     * reported. It is up to date once there is news from a member of every possible majority, and none knows a later
     * master.
     */
    private boolean isUpToDate(SentinelHistory sentinel) {
        if (listed.size() == 1) {
            SentinelView view = sentinel.view();
            return view.sinceReset().compareTo(PEERS_KNOWN_AFTER) >= 0
                    || view.steadyNanos() - view.run().steadyNanos() >= PEERS_KNOWN_AFTER.toNanos();
        }
        int needed = Math.min(listed.size() - listed.size() / 2, listed.size() - 1);
        int others = heardFrom(sentinel).size() - 1;
        return others >= needed || (others + 1 == needed && hasHeardUnreached(sentinel));
    }

    /**
     * Returns the Sentinel itself, and the listed ones of which it has news since it may have forgotten a fail-over.
     * Epochs only rise, so a hello that another Sentinel has had is as good as one of its own if both name the same
     * master.
     */
    private Set<String> heardFrom(SentinelHistory sentinel) {
        long sinceNanos = sentinel.forgetfulUntilNanos();
        Set<String> heard = new HashSet<>();
        heard.add(sentinel.id());
        for (SentinelHistory other : agreeing(sentinel)) {
            SentinelView view = other.view();
            if (view.steadyNanos() - sinceNanos >= 0) {
                heard.add(other.id());
            }
            for (Peer peer : view.peers()) {
                if (view.hasHeard(peer, sinceNanos) && isListed(peer)) {
                    heard.add(listed.contains(peer.address()) ? identity(peer.address()) : peer.id());
                }
            }
        }
        return heard;
    }

    /**
     * Whether there is news of a listed Sentinel that the member has never reached. The member cannot recognize such a
     * Sentinel if it announces another address. An unrecognized peer stands in for it if that peer is down as well, or
     * if every unrecognized peer was heard. Only hellos after the latest restart count, which rules out the entries
     * that restarted Sentinels have left behind.
     */
    private boolean hasHeardUnreached(SentinelHistory sentinel) {
        List<SentinelHistory> agreeing = agreeing(sentinel);
        Set<NodeAddress> unreached = new HashSet<>(listed);
        unreached.removeAll(byAddress.keySet());
        long sinceNanos = sentinel.forgetfulUntilNanos();
        for (SentinelHistory other : agreeing) {
            other.view().peers().forEach(peer -> unreached.remove(peer.address()));
            sinceNanos += Math.max(0, other.forgetfulUntilNanos() - sinceNanos);
        }
        return !unreached.isEmpty() && hasStandIn(agreeing, sinceNanos);
    }

    private boolean hasStandIn(List<SentinelHistory> agreeing, long sinceNanos) {
        Map<String, Boolean> heardById = new HashMap<>();
        for (SentinelHistory other : agreeing) {
            for (Peer peer : other.view().peers()) {
                if (isListed(peer)) {
                    continue;
                }
                boolean isHeard = other.view().hasHeard(peer, sinceNanos);
                if (isHeard && peer.isDown()) {
                    return true;
                }
                heardById.merge(peer.id(), isHeard, Boolean::logicalOr);
            }
        }
        return !heardById.isEmpty() && !heardById.containsValue(false);
    }

    private boolean isListed(Peer peer) {
        return listed.contains(peer.address())
                || sentinels.stream().anyMatch(sentinel -> sentinel.id().equals(peer.id()));
    }

    private String identity(NodeAddress address) {
        SentinelHistory sentinel = byAddress.get(address);
        return sentinel == null ? address.toString() : sentinel.id();
    }

    private List<SentinelHistory> agreeing(SentinelHistory sentinel) {
        return sentinels.stream().filter(sentinel::agreesWith).toList();
    }

    /**
     * Chooses one address for a server that the Sentinels name differently: the most common one, and then one that is
     * not local to a Sentinel.
     */
    private MasterAddress commonAddress(SentinelHistory sentinel) {
        MasterAddress own = sentinel.view().report().master();
        if (2 * naming(own) > listed.size()) {
            return own;
        }
        return agreeing(sentinel).stream()
                .map(other -> other.view().report().master())
                .max(Comparator.comparingInt(this::naming)
                        .thenComparing(master -> !master.address().host().matches("localhost|127\\..*|::1"))
                        .thenComparing(MasterAddress::toString))
                .orElse(own);
    }

    private int naming(MasterAddress master) {
        int count = 0;
        for (SentinelHistory sentinel : sentinels) {
            count += sentinel.view().report().master().equals(master) ? 1 : 0;
        }
        return count;
    }
}
