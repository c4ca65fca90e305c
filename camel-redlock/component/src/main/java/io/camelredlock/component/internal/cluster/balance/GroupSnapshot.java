// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The state of a {@link BalancingGroup}, as one member knows it. From this the {@link BalancePlan} works out which
 * namespaces the member takes and gives up. Its view of the others may be out of date.
 *
 * @param namespaces the number of namespaces
 * @param observed the leaders that this member has seen in the elections, who need not belong to the group
 * @param draining the namespaces that this member has given up and still holds, and those that a pause withholds
 * @param wanted the namespaces that members outside the group want from this standby
 */
record GroupSnapshot(
        int namespaces,
        PeerReport self,
        List<PeerReport> others,
        Map<Integer, String> observed,
        BitSet draining,
        BitSet wanted) {

    /** Returns all members, in the same order on each of them. */
    List<PeerReport> members() {
        return Stream.concat(Stream.of(self), others.stream())
                .sorted(Comparator.comparing(PeerReport::id))
                .toList();
    }

    /** Returns the namespaces that the other members say they lead, with the id of that member. */
    Map<Integer, String> claims() {
        Map<Integer, String> claims = new HashMap<>();
        others.forEach(other -> other.leads().stream().forEach(namespace -> claims.put(namespace, other.id())));
        return claims;
    }

    /** Returns the known leader of each namespace. */
    Map<Integer, String> leaders() {
        Map<Integer, String> leaders = new HashMap<>(observed);
        leaders.putAll(claims());
        self.leads().stream().forEach(namespace -> leaders.put(namespace, self.id()));
        return leaders;
    }
}
