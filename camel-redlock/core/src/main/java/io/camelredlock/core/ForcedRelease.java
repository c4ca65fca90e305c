// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import io.camelredlock.core.spi.Vote;
import java.util.List;

/**
 * The result of {@link Redlock#forceRelease}. Immutable.
 *
 * @param members the sorted ids of the removed holders, where the nodes knew them
 * @param votes each node's answer in the configured order: GRANTED if it removed a grant, LOST if it had none, HELD if
 *     it kept the grant of a newer holder
 */
public record ForcedRelease(List<String> members, List<Vote> votes) {

    public ForcedRelease {
        members = List.copyOf(members);
        votes = List.copyOf(votes);
    }

    /** Whether any node removed a grant. */
    public boolean wasHeld() {
        return votes.stream().anyMatch(vote -> vote.kind() == Vote.Kind.GRANTED);
    }
}
