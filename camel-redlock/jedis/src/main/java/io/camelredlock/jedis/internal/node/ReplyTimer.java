// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.spi.Ticker;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Times the replies of one node, and decides when to replace a slow connection: after a long silence or several late
 * replies in a row. If the new connection is just as slow, the server is the cause, and the next one gets twice the
 * time.
 *
 * <p>Only the time counts that the node's thread spends waiting, in short steps. A pause of this process uses up one
 * step, so it makes no reply late. Confined to the node's thread, except for {@link #silentNanos}.
 */
final class ReplyTimer {

    /** The number of consecutive votes that a connection may miss. */
    private static final int MISSED_VOTES = 3;

    private static final long SHORTEST_TIMEOUT_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long LONGEST_TIMEOUT_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long SHORTEST_STEP_NANOS = Duration.ofMillis(1).toNanos();
    private static final long LONGEST_STEP_NANOS = Duration.ofMillis(50).toNanos();

    private final Ticker ticker;
    private final long voteNanos;
    private final long longestSilenceNanos;
    private final long firstTimeoutNanos;
    private final long stepNanos;
    private long timeoutNanos;
    private long lateNanos;
    private int lateReplies;
    private long lastReplyNanos;
    private volatile long silentNanos;
    private int outstanding;

    // One write is timed at a time, so that one hiccup of the server counts once, however many writes it delays.
    private int timedPosition;
    private long timedNanos;

    /**
     * {@code voteNanos}: how long one vote may take. {@code longestSilenceNanos}: a limit for every wait for one reply.
     */
    ReplyTimer(Ticker ticker, long voteNanos, long longestSilenceNanos) {
        this.ticker = ticker;
        this.voteNanos = voteNanos;
        this.longestSilenceNanos = longestSilenceNanos;
        this.firstTimeoutNanos = Math.max(SHORTEST_TIMEOUT_NANOS, MISSED_VOTES * voteNanos);
        this.stepNanos = Math.clamp(voteNanos / 8, SHORTEST_STEP_NANOS, LONGEST_STEP_NANOS);
        this.timeoutNanos = firstTimeoutNanos;
        this.lastReplyNanos = ticker.nanosNotAhead();
    }

    /** Records a write. */
    void start() {
        outstanding++;
        if (timedPosition == 0) {
            timedPosition = outstanding;
            timedNanos = 0;
        }
    }

    /**
     * Records the reply to the oldest write. Returns how long the node waited for it, or 0 if that write was not timed.
     */
    long stop() {
        lastReplyNanos = ticker.nanosNotAhead();
        silentNanos = 0;
        outstanding = Math.max(0, outstanding - 1);
        if (timedPosition == 0 || --timedPosition > 0) {
            return 0;
        }
        boolean isLate = timedNanos > voteNanos;
        lateNanos = isLate ? lateNanos + timedNanos : 0;
        lateReplies = isLate ? lateReplies + 1 : 0;
        timeoutNanos = isLate ? timeoutNanos : firstTimeoutNanos;
        return timedNanos;
    }

    /** Waits for a reply for one step at most. {@code sleep} receives the length of the step, and may return early. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only this thread writes.
    void step(LongConsumer sleep) {
        long before = ticker.nanosNotAhead();
        sleep.accept(stepNanos);
        long waited = Math.min(ticker.nanosNotAhead() - before, 2 * stepNanos);
        timedNanos += waited;
        silentNanos += waited;
    }

    /** Waits until the connection has input. If the time runs out first, the next read fails at once. */
    void await(NodeConnection connection) {
        while (!connection.hasInput() && !isTimedOut()) {
            step(connection::sleep);
        }
        connection.setSoTimeout(connection.hasInput() ? timeoutMillis() : 1);
        silentNanos = 0;
    }

    /** The longest wait for one reply, at present. */
    int timeoutMillis() {
        return (int) TimeUnit.NANOSECONDS.toMillis(Math.min(timeoutNanos, longestSilenceNanos));
    }

    boolean isTimedOut() {
        return silentNanos >= Math.min(timeoutNanos, longestSilenceNanos);
    }

    /** How long the server has kept the node waiting without a word; 0 if no reply is due. Any thread may call this. */
    long silentNanos() {
        return silentNanos;
    }

    long lastReplyNanos() {
        return lastReplyNanos;
    }

    /** Whether so many replies in a row were late that the node should try a new connection. */
    boolean isTooSlow() {
        return lateReplies >= MISSED_VOTES && lateNanos >= timeoutNanos;
    }

    /** Records that the node gave up a slow connection. */
    void replaced() {
        timeoutNanos = Math.min(2 * timeoutNanos, LONGEST_TIMEOUT_NANOS);
        lateNanos = 0;
        lateReplies = 0;
    }

    /** Forgets the writes of a connection that has ended. */
    void disconnected() {
        outstanding = 0;
        timedPosition = 0;
        silentNanos = 0;
    }
}
