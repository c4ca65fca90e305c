// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import io.camelredlock.core.spi.Vote;
import java.time.Duration;
import java.util.List;

/**
 * The holder of a lock according to a quorum of nodes. Immutable.
 *
 * @param memberId the holder's id; empty if another library wrote the key
 * @param remaining the longest time to live among its keys; {@link LeaseRequest#FOREVER} if one does not expire
 * @param votes the answers of the nodes, in the configured order
 */
public record Holder(String memberId, Duration remaining, List<Vote> votes) {

    public Holder {
        votes = List.copyOf(votes);
    }
}
