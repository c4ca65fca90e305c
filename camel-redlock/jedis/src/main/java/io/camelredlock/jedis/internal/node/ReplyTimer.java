// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

/** Times the replies on one connection. Used by one thread at a time, except for {@link #waitingNanos} and {@link #cancel}. */
final class ReplyTimer {

    private static final long NOT_WAITING = 0;

    private final NodeParts parts;
    private final long createdNanos;
    private volatile long waitingSinceNanos = NOT_WAITING;
    private long lastReplyNanos;
    private boolean isTooSlow;

    ReplyTimer(NodeParts parts) {
        this.parts = parts;
        this.createdNanos = parts.now();
        this.lastReplyNanos = createdNanos;
    }

    void start() {
        waitingSinceNanos = parts.now() | 1;
    }

    /** Records a reply and returns how long it took. */
    long stop() {
        lastReplyNanos = parts.now();
        long since = waitingSinceNanos;
        if (since == NOT_WAITING) {
            return 0;
        }
        cancel();
        isTooSlow |= parts.patience().isOverAfter(lastReplyNanos - since);
        return lastReplyNanos - since;
    }

    void cancel() {
        waitingSinceNanos = NOT_WAITING;
    }

    long lastReplyNanos() {
        return lastReplyNanos;
    }

    /** How long the current reply has been outstanding; 0 if none is. */
    long waitingNanos() {
        long since = waitingSinceNanos;
        return since == NOT_WAITING ? 0 : parts.now() - since;
    }

    /** Whether so many replies were late that the node should try a new connection. */
    boolean isTooSlow() {
        return isTooSlow;
    }

    /** Whether the connection worked for a whole check period. */
    boolean isProven() {
        return lastReplyNanos - createdNanos >= parts.settings().checkPeriodNanos();
    }
}
