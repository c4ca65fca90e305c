// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The answer of one witness, which is a Sentinel or a cluster node, about one master. Immutable.
 *
 * @param witnessId identifies the witness, which counts once even if it has two addresses
 * @param master the master that it names
 * @param witnesses the length of the list of witnesses
 * @param askedNanos when the client began to ask
 */
record WitnessReport(String witnessId, MasterAddress master, int witnesses, long askedNanos) {

    /**
     * Returns the report that completes the most recent strict majority for one master. The master can be trusted from
     * that report's time, because the client asked all other members of that majority later (S-M1). The longest list
     * among those that agree counts (S-K2).
     */
    static Optional<WitnessReport> majority(List<WitnessReport> reports) {
        Map<MasterAddress, Integer> longestLists = new HashMap<>();
        reports.forEach(report -> longestLists.merge(report.master, report.witnesses, Math::max));
        List<WitnessReport> newestFirst = new ArrayList<>(reports);
        newestFirst.sort((one, other) -> Long.signum(other.askedNanos - one.askedNanos));
        Map<MasterAddress, Set<String>> supporters = new HashMap<>();
        for (WitnessReport report : newestFirst) {
            Set<String> agreeing = supporters.computeIfAbsent(report.master, _ -> new HashSet<>());
            agreeing.add(report.witnessId);
            if (2 * agreeing.size() > longestLists.getOrDefault(report.master, report.witnesses)) {
                return Optional.of(report);
            }
        }
        return Optional.empty();
    }
}
