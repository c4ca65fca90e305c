// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.roll;

import io.camelredlock.core.internal.time.Timers;
import io.camelredlock.core.spi.Command;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Remembers the member's latest releases, so that it can repeat them on a new master. A replica that is promoted while
 * members still use the old master misses them, and a busy lock would then stand still for a ttl. Tokens are unique, so
 * repeating a release is harmless (S-P3). Thread-safe.
 */
final class RecentReleases {

    /**
     * How many releases are kept. That is enough for a thousand locks a second, because members follow a fail-over
     * within a few seconds.
     */
    private static final int MOST = 4_096;

    private record Sent(Command release, long keysEndNanos) {}

    private final Timers timers;
    private final Deque<Sent> latest = new ArrayDeque<>();

    RecentReleases(Timers timers) {
        this.timers = timers;
    }

    synchronized void add(Command release) {
        if (latest.size() == MOST) {
            latest.removeFirst();
        }
        latest.addLast(new Sent(release, timers.nowNotAhead() + TimeUnit.MILLISECONDS.toNanos(release.ttlMillis())));
    }

    /** Those whose keys may not have expired yet. */
    synchronized List<Command> unexpired() {
        long nowNanos = timers.nowNotAhead();
        return latest.stream()
                .filter(sent -> sent.keysEndNanos() - nowNanos > 0)
                .map(Sent::release)
                .toList();
    }
}
