// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelOutage;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.VirtualTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether a member has reached Redis <i>in time</i> to keep a rival out (S-X8). It looks at the faults, and
 * never at what that member has sent.
 *
 * <p>The member needs half its ttl, in which it runs and reaches a quorum of the servers that the rival uses. An outage
 * of a server does not interrupt that time if the rival has met it, and if no other fault came just before it.
 */
final class Reach {

    /**
     * The latest outage of a server.
     *
     * @param calmNanos for how long before it that server had no outage, and no node lost data
     * @param watching the connections that had seen the server before it
     */
    private record Outage(
            ModelOutage.Kind kind, long beginNanos, long endNanos, long calmNanos, List<ModelNode> watching) {}

    private final VirtualTime time;
    private final Figures figures;
    private final Map<ModelServer, Outage> outages = new HashMap<>();
    private long disturbances;
    private long disturbedNanos;

    Reach(VirtualTime time, Figures figures) {
        this.time = time;
        this.figures = figures;
    }

    /** Runs after every event. */
    void look() {
        if (figures.disturbances() != disturbances) {
            disturbances = figures.disturbances();
            disturbedNanos = time.nanos();
        }
    }

    void outage(ModelServer server, ModelOutage.Kind kind, long nanos) {
        Outage before = outages.get(server);
        long now = time.nanos();
        long calmNanos = now - Math.max(disturbedNanos, before == null ? 0 : before.endNanos());
        List<ModelNode> watching =
                server.links().stream().filter(ModelNode::knowsClock).toList();
        outages.put(server, new Outage(kind, now, now + nanos, calmNanos, watching));
    }

    boolean isInTime(SimulatedClient member, SimulatedClient rival) {
        int reached = 0;
        for (int node = 0; node < member.links().size(); node++) {
            reached += isInTime(member, rival, node) ? 1 : 0;
        }
        return 2 * reached > member.links().size();
    }

    private boolean isInTime(SimulatedClient member, SimulatedClient rival, int node) {
        ModelNode link = member.links().get(node);
        ModelNode rivals = rival.links().get(node);
        long needed = member.redlock().options().ttl().toNanos() / 2;
        long since = time.nanos() - needed;
        Outage outage = outages.get(link.server());
        if (outage != null && outage.endNanos() > since) {
            if (link.server().outage().isOn()
                    || outage.calmNanos() < needed
                    || !hasMet(rivals, rival.redlock().options(), outage)) {
                return false;
            }
            since = outage.beginNanos() - needed;
        }
        return link.server().equals(rivals.server())
                && link.isWellSince(since)
                && member.clock().isAwakeSince(since);
    }

    /** Whether the server has just refused the rival's attempt (S-T10), or was long silent to it (S-T4). */
    private boolean hasMet(ModelNode rivals, RedlockOptions options, Outage outage) {
        long halfNanos = options.shortestMaxTtl().toNanos() / 2;
        boolean wasSilent = outage.kind() != ModelOutage.Kind.REFUSES_WRITES
                && outage.watching().contains(rivals)
                && outage.endNanos() - outage.beginNanos() > halfNanos / 10 * 11;
        return wasSilent || rivals.wasRefusedSince(time.nanos() - halfNanos / 2);
    }
}
