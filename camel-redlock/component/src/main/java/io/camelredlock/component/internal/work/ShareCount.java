// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.work;

import java.util.ArrayList;
import java.util.List;

/**
 * Counts the exchanges that have sent one lock to a queue, and still put off its release with a {@link SenderShare}. It
 * also notes how those shares ended, so that the log warns only of what is unexpected. Thread-safe.
 */
final class ShareCount {

    private final List<String> releasers = new ArrayList<>();
    private int open;
    private volatile boolean hasOutlastedOwners;
    private volatile boolean isEndExplained;
    private volatile boolean isOfEarlierRound;

    synchronized void add() {
        open++;
    }

    /** Counts a share as ended, and returns whether nobody needs the lock any more. */
    synchronized boolean remove() {
        return --open == 0 && hasOutlastedOwners;
    }

    synchronized boolean isEmpty() {
        return open == 0;
    }

    /** Whether a single share is all that keeps the lock. */
    synchronized boolean isDownToOne() {
        return open == 1 && hasOutlastedOwners;
    }

    void outlastOwners() {
        hasOutlastedOwners = true;
    }

    /** Whether the work behind the queue has finished, so that the lock lasts only for its senders. */
    boolean hasOutlastedOwners() {
        return hasOutlastedOwners;
    }

    /** Notes that the route has asked for the early end of a share, or that the log has warned of it. */
    void explainEnd() {
        isEndExplained = true;
    }

    boolean isEndExplained() {
        return isEndExplained;
    }

    void endRound() {
        isOfEarlierRound = true;
    }

    /**
     * Whether steps that run after the end of the lock need no warning: the end is explained, or a later round has its
     * own lock.
     */
    boolean isLeftBehind() {
        return isEndExplained || isOfEarlierRound;
    }

    synchronized void noteRelease(String exchangeId) {
        releasers.add(exchangeId);
    }

    /** Whether the exchange has released its share, after which a loss does not concern it. */
    synchronized boolean isReleasedBy(String exchangeId) {
        return releasers.contains(exchangeId);
    }
}
