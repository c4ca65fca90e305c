// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import java.util.BitSet;

/**
 * One member's report to its {@link BalancingGroup}, from which the others learn its weight and what it leads, and so
 * work out their own shares. A bit stands for the namespace at that position in the group's sorted list. Nobody changes
 * the sets.
 *
 * @param declines the namespaces for which the member cannot compete, for example because an operator disabled them
 */
record PeerReport(String id, int weight, BitSet leads, BitSet declines) {

    boolean accepts(int namespace) {
        return !declines.get(namespace);
    }

    /**
     * Returns this report without the namespaces that the member leads. The rest stays the same while namespaces move.
     */
    PeerReport withoutLeads() {
        return new PeerReport(id, weight, new BitSet(), declines);
    }
}
