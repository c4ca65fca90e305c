// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import io.camelredlock.core.spi.Vote;
import java.util.List;

/** Thrown when too few nodes answered to decide. The message lists each node's answer. */
public final class QuorumUnreachableException extends RedlockException {

    private static final long serialVersionUID = 1L;

    private final transient List<Vote> votes;

    /** Public so that you can test code that handles this exception. */
    public QuorumUnreachableException(String message, List<Vote> votes) {
        super(message);
        this.votes = List.copyOf(votes);
    }

    /** Returns the answers in the configured order, without those that the engine did not need to wait for. */
    public List<Vote> votes() {
        return votes;
    }
}
