// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.harness;

import java.time.Duration;
import java.util.Comparator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Notices when this JVM stands still, as on a starved machine: a thread that should wake ten times a second wakes late.
 */
final class Stalls {

    private static final long PERIOD_NANOS = Duration.ofMillis(100).toNanos();
    private static final long SHORTEST_NANOS = Duration.ofSeconds(1).toNanos();

    private record Stall(long endNanos, Duration length) {}

    private final Queue<Stall> stalls = new ConcurrentLinkedQueue<>();
    private long lastAwakeNanos = System.nanoTime();

    @SuppressWarnings("FutureReturnValueIgnored") // it runs until the JVM ends
    Stalls() {
        Executors.newSingleThreadScheduledExecutor(task -> {
                    Thread thread = new Thread(task, "stall-watch");
                    thread.setDaemon(true);
                    return thread;
                })
                .scheduleWithFixedDelay(this::wake, PERIOD_NANOS, PERIOD_NANOS, TimeUnit.NANOSECONDS);
    }

    /** Returns the longest stall of over a second that has ended since that time, or zero. */
    Duration longestSince(long startNanos) {
        wake(); // a wait that expired during a stall can ask before our thread has run again
        return stalls.stream()
                .filter(stall -> stall.endNanos() - startNanos > 0)
                .map(Stall::length)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private synchronized void wake() {
        long now = System.nanoTime();
        long late = now - lastAwakeNanos - PERIOD_NANOS;
        if (late > SHORTEST_NANOS) {
            stalls.add(new Stall(now, Duration.ofNanos(late)));
        }
        lastAwakeNanos = now;
    }
}
