// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import java.time.Duration;

/**
 * Decides when to replace a slow connection: after a long silence or several late replies in a row. If the new connection is
 * just as slow, the server is the cause, and the next one gets twice the time. Confined to the node's thread.
 */
public final class Patience {

    /** The number of consecutive votes that a connection may miss. */
    private static final int MISSED_VOTES = 3;

    /** A busy machine can stall for this long. */
    private static final long SHORTEST_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long LONGEST_NANOS = Duration.ofMinutes(1).toNanos();

    private final long voteNanos;
    private final long longestSilenceNanos;
    private final long firstNanos;
    private long presentNanos;
    private long lateNanos;
    private int lateAnswers;

    /** {@code voteNanos}: how long one vote may take. {@code longestSilenceNanos}: a limit for every wait for one answer. */
    public Patience(long voteNanos, long longestSilenceNanos) {
        this.voteNanos = voteNanos;
        this.longestSilenceNanos = longestSilenceNanos;
        this.firstNanos = Math.max(SHORTEST_NANOS, MISSED_VOTES * voteNanos);
        this.presentNanos = firstNanos;
    }

    /** The current read timeout. */
    public int readTimeoutMillis() {
        return (int)
                Duration.ofNanos(Math.min(presentNanos, longestSilenceNanos)).toMillis();
    }

    /** Records the duration of a reply, and returns whether to replace the connection. */
    public boolean isOverAfter(long tookNanos) {
        if (tookNanos <= voteNanos) {
            presentNanos = firstNanos;
            forgive();
            return false;
        }
        lateNanos += tookNanos;
        lateAnswers++;
        return isOver();
    }

    /** Whether too many consecutive replies were late. */
    boolean isOver() {
        return lateAnswers >= MISSED_VOTES && lateNanos >= presentNanos;
    }

    /** Records that the node gave up a slow connection. */
    public void replaced() {
        presentNanos = Math.min(2 * presentNanos, LONGEST_NANOS);
        forgive();
    }

    private void forgive() {
        lateNanos = 0;
        lateAnswers = 0;
    }
}
