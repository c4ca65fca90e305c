// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.Call;
import io.camelredlock.core.Command;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Releases that a node may not have received (S-C3). Each is owed as long as what it removes can live there. Safe for use by
 * several threads.
 */
public final class PendingReleases {

    /** One release, and until when it makes sense. */
    public record Owed(Command release, long untilNanos) {}

    /** Beyond it the oldest are forgotten: what they would remove blocks others for a ttl, which is no matter of safety. */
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

    /** Hands out up to so many that still make sense, oldest first. */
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

    /** Takes back what could not be delivered. */
    public synchronized void giveBack(List<Owed> undelivered) {
        for (int i = undelivered.size() - 1; i >= 0; i--) {
            owed.addFirst(undelivered.get(i));
        }
    }

    public synchronized int size() {
        return owed.size();
    }

    /** Those at the head: with one ttl they expire in their order, and with several {@link #take} sorts them out. */
    private void forgetExpired(long nowNanos) {
        while (!owed.isEmpty() && owed.getFirst().untilNanos() - nowNanos <= 0) {
            owed.removeFirst();
        }
    }
}
