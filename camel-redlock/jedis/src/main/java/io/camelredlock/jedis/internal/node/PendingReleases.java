// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps the releases that a node may have missed, to send them again when it is back (S-C3). Otherwise their keys would
 * turn other members away for up to a ttl. Safe for use by several threads.
 *
 * <p>Each is sent at least once, however long the node was away. A server that hangs runs the commands of a closed
 * connection when it wakes, so their keys may only just have been set. Left to expire, they would also cost a takeover
 * wait.
 */
final class PendingReleases {

    /** A release, and the time until which it is repeated if the server refuses it. */
    record Pending(Command release, long untilNanos) {}

    /** Above this limit the oldest releases are dropped. That is safe: their keys only block others for one ttl. */
    static final int MOST = 10_000;

    private final Deque<Pending> pending = new ArrayDeque<>();

    synchronized void add(Command release, long nowNanos) {
        if (pending.size() == MOST) {
            pending.removeFirst();
        }
        pending.addLast(new Pending(release, nowNanos + release.ttlMillis() * 1_000_000));
    }

    /**
     * Sends all releases, in batches. Their callers already have their answers. Those that the server refuses stay for
     * the next time, until their keys have expired.
     */
    void deliver(long nowNanos, Consumer<List<Call>> send) {
        List<Pending> refused = new ArrayList<>();
        List<Pending> next = take(BatchSize.LARGEST);
        while (!next.isEmpty()) {
            try {
                send.accept(next.stream()
                        .map(each -> new Call(each.release(), answer -> keepIfRefused(each, answer, nowNanos, refused)))
                        .toList());
            } catch (RuntimeException undelivered) {
                giveBack(next);
                giveBack(refused);
                throw undelivered;
            }
            next = take(BatchSize.LARGEST);
        }
        giveBack(refused);
    }

    private static void keepIfRefused(Pending release, Answer answer, long nowNanos, List<Pending> refused) {
        boolean isRefused = answer.outcome() == Outcome.FAILED || answer.outcome() == Outcome.INELIGIBLE;
        if (isRefused && release.untilNanos() - nowNanos > 0) {
            refused.add(release);
        }
    }

    /** Removes and returns releases, oldest first. */
    synchronized List<Pending> take(int most) {
        List<Pending> taken = new ArrayList<>();
        while (taken.size() < most && !pending.isEmpty()) {
            taken.add(pending.removeFirst());
        }
        return taken;
    }

    /** Puts undelivered releases back. */
    synchronized void giveBack(List<Pending> undelivered) {
        for (int i = undelivered.size() - 1; i >= 0; i--) {
            pending.addFirst(undelivered.get(i));
        }
    }

    synchronized int size() {
        return pending.size();
    }
}
