// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import io.camelredlock.core.spi.Vote;
import java.time.Duration;
import java.util.List;

/**
 * Thrown when the lock is free on a quorum, but a previous holder may stay active beyond the caller's timeout, for
 * example because nodes lost their data. The engine leaves no key behind. An attempt after {@link #remaining()} needs
 * no wait, except with {@link Takeover#STRICT} or on nodes that the engine cannot check. During a roll call, that time
 * only says when to try again.
 */
public final class TakeoverPendingException extends RedlockException {

    private static final long serialVersionUID = 1L;

    private final Duration remaining;
    private final transient List<Vote> votes;

    /** Public so that you can test code that handles this exception. */
    public TakeoverPendingException(String message, Duration remaining, List<Vote> votes) {
        super(message);
        this.remaining = remaining;
        this.votes = List.copyOf(votes);
    }

    /** Returns how long the previous holder may stay active. */
    public Duration remaining() {
        return remaining;
    }

    /** The answers, in the configured order of the nodes. */
    public List<Vote> votes() {
        return votes;
    }
}
