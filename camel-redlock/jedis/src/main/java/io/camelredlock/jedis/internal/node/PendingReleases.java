// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.Call;
import io.camelredlock.core.Command;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Releases that a node may have missed (S-C3). Each is kept until its keys have expired. Safe for use by several threads. */
public final class PendingReleases {

    /** A release and the time at which its keys expire. */
    public record Owed(Command release, long untilNanos) {}

    /** Above this limit the oldest releases are dropped. That is safe: their keys only block others for one ttl. */
    public static final int MOST = 10_000;

    private final Deque<Owed> owed = new ArrayDeque<>();

    public synchronized void add(Command release, long nowNanos) {
        forgetExpired(nowNanos);
        if (owed.size() == MOST) {
            owed.removeFirst();
        }
        owed.addLast(new Owed(release, nowNanos + release.ttlMillis() * 1_000_000));
    }

    /** Sends all releases, in batches. Their callers already have their answers. */
    void deliver(long nowNanos, Consumer<List<Call>> send) {
        List<Owed> next = take(BatchSize.LARGEST, nowNanos);
        while (!next.isEmpty()) {
            try {
                send.accept(next.stream()
                        .map(each -> new Call(each.release(), answer -> {}))
                        .toList());
            } catch (RuntimeException undelivered) {
                giveBack(next);
                throw undelivered;
            }
            next = take(BatchSize.LARGEST, nowNanos);
        }
    }

    /** Removes and returns unexpired releases, oldest first. */
    public synchronized List<Owed> take(int most, long nowNanos) {
        List<Owed> taken = new ArrayList<>();
        while (taken.size() < most && !owed.isEmpty()) {
            Owed next = owed.removeFirst();
            if (next.untilNanos() - nowNanos > 0) {
                taken.add(next);
            }
        }
        return taken;
    }

    /** Puts undelivered releases back. */
    public synchronized void giveBack(List<Owed> undelivered) {
        for (int i = undelivered.size() - 1; i >= 0; i--) {
            owed.addFirst(undelivered.get(i));
        }
    }

    public synchronized int size() {
        return owed.size();
    }

    /** Checks only the head of the queue; {@link #take} skips the other expired releases. */
    private void forgetExpired(long nowNanos) {
        while (!owed.isEmpty() && owed.getFirst().untilNanos() - nowNanos <= 0) {
            owed.removeFirst();
        }
    }
}
