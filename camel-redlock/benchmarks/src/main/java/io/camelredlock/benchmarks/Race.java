// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/** Threads that acquire and release their own locks as fast as one contestant allows. */
final class Race {

    private static final ExecutorService THREADS = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "caller");
        thread.setDaemon(true);
        return thread;
    });

    private final Samples acquires = new Samples();
    private final Samples pairs = new Samples();
    private final LongAdder failures = new LongAdder();

    private Race() {}

    static Lap run(Contestant contestant, int callers, Duration length) {
        Race race = new Race();
        long cpuBefore = Usage.clientNanosNow();
        long start = System.nanoTime();
        IntStream.range(0, callers)
                .mapToObj(caller -> CompletableFuture.runAsync(
                        () -> race.call(contestant, caller, start + length.toNanos()), THREADS))
                .toList()
                .forEach(CompletableFuture::join);
        double seconds = (System.nanoTime() - start) / 1e9;
        double cpuMicros = (Usage.clientNanosNow() - cpuBefore) / 1e3;
        contestant.rest();
        return new Lap(
                race.pairs.size(),
                seconds,
                race.acquires.medianMicros(),
                race.pairs.medianMicros(),
                cpuMicros,
                race.failures.sum());
    }

    private void call(Contestant contestant, int caller, long end) {
        Samples ownAcquires = new Samples();
        Samples ownPairs = new Samples();
        for (long start = System.nanoTime(); start - end < 0; start = System.nanoTime()) {
            try {
                Runnable release = contestant.acquire(caller);
                ownAcquires.add(System.nanoTime() - start);
                release.run();
                ownPairs.add(System.nanoTime() - start);
            } catch (RuntimeException failed) {
                failures.increment();
            }
        }
        synchronized (this) {
            acquires.addAll(ownAcquires);
            pairs.addAll(ownPairs);
        }
    }
}
