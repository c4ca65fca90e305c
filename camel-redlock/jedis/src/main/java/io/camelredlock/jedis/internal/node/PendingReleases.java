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
 * turn other members away for up to a ttl. Each is kept until its keys have expired. Safe for use by several threads.
 */
final class PendingReleases {

    /** A release and the time at which its keys expire. */
    record Pending(Command release, long untilNanos) {}

    /** Above this limit the oldest releases are dropped. That is safe: their keys only block others for one ttl. */
    static final int MOST = 10_000;

    private final Deque<Pending> pending = new ArrayDeque<>();

    synchronized void add(Command release, long nowNanos) {
        forgetExpired(nowNanos);
        if (pending.size() == MOST) {
            pending.removeFirst();
        }
        pending.addLast(new Pending(release, nowNanos + release.ttlMillis() * 1_000_000));
    }

    /**
     * Sends all releases, in batches. Their callers already have their answers. Those that the server refuses stay for
     * the next time.
     */
    void deliver(long nowNanos, Consumer<List<Call>> send) {
        List<Pending> refused = new ArrayList<>();
        List<Pending> next = take(BatchSize.LARGEST, nowNanos);
        while (!next.isEmpty()) {
            try {
                send.accept(next.stream()
                        .map(each -> new Call(each.release(), answer -> keepIfRefused(each, answer, refused)))
                        .toList());
            } catch (RuntimeException undelivered) {
                giveBack(next);
                giveBack(refused);
                throw undelivered;
            }
            next = take(BatchSize.LARGEST, nowNanos);
        }
        giveBack(refused);
    }

    private static void keepIfRefused(Pending release, Answer answer, List<Pending> refused) {
        if (answer.outcome() == Outcome.FAILED || answer.outcome() == Outcome.INELIGIBLE) {
            refused.add(release);
        }
    }

    /** Removes and returns unexpired releases, oldest first. */
    synchronized List<Pending> take(int most, long nowNanos) {
        List<Pending> taken = new ArrayList<>();
        while (taken.size() < most && !pending.isEmpty()) {
            Pending next = pending.removeFirst();
            if (next.untilNanos() - nowNanos > 0) {
                taken.add(next);
            }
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

    /** Checks only the head of the queue; {@link #take} skips the other expired releases. */
    private void forgetExpired(long nowNanos) {
        while (!pending.isEmpty() && pending.getFirst().untilNanos() - nowNanos <= 0) {
            pending.removeFirst();
        }
    }
}
