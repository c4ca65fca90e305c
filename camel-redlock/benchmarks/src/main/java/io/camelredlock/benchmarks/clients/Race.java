// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.clients;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Threads that acquire and release their own locks as fast as one contestant allows. */
public final class Race {

    private static final ExecutorService THREADS = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "caller");
        thread.setDaemon(true);
        return thread;
    });

    private final Samples acquires = new Samples();
    private final Samples pairs = new Samples();
    private final LongAdder failures = new LongAdder();

    private final long pauseNanos;

    private Race(Duration pause) {
        pauseNanos = pause.toNanos();
    }

    public static Lap run(Contestant contestant, int callers, Duration length) {
        return run(contestant, callers, length, Duration.ZERO);
    }

    /**
     * Each caller pauses for a random time of up to {@code pause} before each pair, so that the callers come
     * independently.
     */
    public static Lap run(Contestant contestant, int callers, Duration length, Duration pause) {
        Race race = new Race(pause);
        long cpuBefore = cpuNanos();
        long start = System.nanoTime();
        IntStream.range(0, callers)
                .mapToObj(caller -> CompletableFuture.runAsync(
                        () -> race.call(contestant, caller, start + length.toNanos()), THREADS))
                .toList()
                .forEach(CompletableFuture::join);
        double seconds = (System.nanoTime() - start) / 1e9;
        double cpuMicros = (cpuNanos() - cpuBefore) / 1e3;
        contestant.rest();
        return new Lap(
                race.pairs.size(),
                seconds,
                race.acquires.medianMicros(),
                race.pairs.medianMicros(),
                cpuMicros,
                race.failures.sum());
    }

    /** The CPU time of this JVM so far. */
    public static long cpuNanos() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
    }

    private long afterPause() {
        if (pauseNanos > 0) {
            LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(pauseNanos));
        }
        return System.nanoTime();
    }

    private void call(Contestant contestant, int caller, long end) {
        Samples ownAcquires = new Samples();
        Samples ownPairs = new Samples();
        for (long start = afterPause(); start - end < 0; start = afterPause()) {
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
