// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.jedis.internal.options.NodeAddress;

/**
 * The server that a node follows. A server that is named again in a later epoch is another master (S-M3). Immutable.
 *
 * @param address where the server listens
 * @param epoch the configuration epoch in which the Sentinels or cluster nodes name it; empty for a plain address
 */
public record MasterAddress(NodeAddress address, String epoch) {

    /**
     * Whether a marker key that was written in this epoch still vouches for the server's data. Otherwise another master
     * may have granted locks since (S-M3).
     */
    public boolean acceptsMarkerOf(String markerEpoch) {
        return epoch.equals(markerEpoch);
    }

    @Override
    public String toString() {
        return epoch.isEmpty() ? address.toString() : address + " (epoch " + epoch + ")";
    }
}
