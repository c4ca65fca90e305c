// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

/**
 * Limits the number of commands in one write, and of writes in flight. The last command of a batch waits for the
 * others, and the longer it waits, the less its answer reveals about the node's clock. The limit grows while the node
 * executes a batch in a small part of the allowed time. The round trip does not count, because smaller batches do not
 * shorten it. Confined to the node's thread.
 */
final class BatchSize {

    static final int LARGEST = 512;

    private static final int SMALLEST = 16;

    /**
     * A generous time for one command, several times its real cost. A batch that takes longer has waited for a core,
     * and a smaller one would wait as long.
     */
    private static final long COMMAND_NANOS = 50_000;

    /**
     * The part of the round trip for which one more write may be in flight. That keeps a slow link busy, and still lets
     * the commands of a busy node share calls.
     */
    private static final long WRITE_NANOS = 250_000;

    private static final int MOST_IN_FLIGHT = 64;

    private final long longestNanos;
    private final int floor;
    private long quickestNanos = Long.MAX_VALUE;
    private int size = SMALLEST;

    /** An answer that takes longer than {@code longestNanos} is of no use. */
    BatchSize(long longestNanos) {
        this.longestNanos = longestNanos;
        this.floor = Math.clamp(longestNanos / 8 / COMMAND_NANOS, SMALLEST, ScriptCallGrouping.LARGEST);
    }

    int get() {
        return size;
    }

    /**
     * The limit for a batch of nothing but renewals, the extensions that need not raise a fencing counter. They are
     * cheap, and no takeover depends on their clock samples.
     */
    int forRenewals() {
        return Math.min(LARGEST, 8 * size);
    }

    /**
     * How many writes may await their replies. On a fast link, a second write lets the server work while the client
     * prepares the next, but halves the batches. That pays only for a single node: with several, the other nodes keep
     * the client busy.
     */
    int mostInFlight(boolean isOnlyNode) {
        long forTheLink = quickestNanos == Long.MAX_VALUE ? 0 : quickestNanos / WRITE_NANOS;
        return (int) Math.min(MOST_IN_FLIGHT, (isOnlyNode ? 2 : 1) + forTheLink);
    }

    /** Records a finished batch. */
    void answered(int commands, long tookNanos) {
        quickestNanos = Math.min(quickestNanos, tookNanos);
        long work = tookNanos - quickestNanos;
        long allowed = Math.max(longestNanos / 4 - quickestNanos, longestNanos / 8);
        if (work > allowed) {
            size = Math.max(Math.min(floor, size), size / 2);
        } else if (commands == size && work < allowed / 2) {
            size = Math.min(LARGEST, 2 * size);
        }
    }
}
