// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Three members that take turns on one lock, and the longest time in which none of them got it. */
final class Contenders implements AutoCloseable {

    /** Twenty of these groups run side by side, so each must stay cheap. */
    private static final long HOLD_MILLIS = 100;

    private final List<Redlock> members;
    private final List<Future<Void>> workers;
    private final CompletableFuture<Boolean> running = new CompletableFuture<>();
    private final AtomicLong grantedNanos = new AtomicLong();
    private final AtomicLong longestGapNanos = new AtomicLong();

    /** Returns once a member has held the lock. */
    Contenders(Supplier<Redlock> connect, String lock, ExecutorService threads) {
        members = Stream.generate(connect).limit(3).toList();
        workers = members.stream()
                .map(member -> threads.<Void>submit(() -> takeTurns(member, lock)))
                .toList();
        running.join();
    }

    private Void takeTurns(Redlock member, String lock) throws InterruptedException {
        while (true) {
            try {
                Optional<Lease> lease = member.acquire(member.request(lock).timeout(Duration.ofMinutes(3)));
                if (lease.isPresent()) {
                    granted();
                    Thread.sleep(HOLD_MILLIS);
                    lease.get().release();
                }
            } catch (RedlockException unavailable) {
                Thread.sleep(HOLD_MILLIS);
            }
        }
    }

    private void granted() {
        long now = System.nanoTime();
        long before = grantedNanos.getAndSet(now);
        if (!running.complete(true)) {
            longestGapNanos.accumulateAndGet(now - before, Math::max);
        }
    }

    /** Includes a gap that is still open. */
    double longestGapSeconds() {
        long longest = Math.max(longestGapNanos.get(), System.nanoTime() - grantedNanos.get());
        return Math.max(0, longest / 1e9 - HOLD_MILLIS / 1e3);
    }

    @Override
    public void close() {
        workers.forEach(worker -> worker.cancel(true));
        members.forEach(Redlock::close);
    }
}
