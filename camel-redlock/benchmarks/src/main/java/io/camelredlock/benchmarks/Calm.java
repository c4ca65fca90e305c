// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import java.time.Duration;
import java.util.stream.Stream;

/**
 * Waits until the benchmark's own processes leave the cores free. A JVM goes on compiling for seconds after its start,
 * and that would slow down whichever contestant is measured first. The wait runs none of their code, so a cold path
 * stays cold.
 */
final class Calm {

    private static final Duration WINDOW = Duration.ofMillis(500);

    /** A quarter of one core, for all processes together. */
    private static final Duration CPU_PER_WINDOW = WINDOW.dividedBy(4);

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private Calm() {}

    static void await() throws InterruptedException {
        long start = System.nanoTime();
        while (System.nanoTime() - start < PATIENCE.toNanos()) {
            Duration before = cpuTime();
            Thread.sleep(WINDOW.toMillis());
            if (cpuTime().minus(before).compareTo(CPU_PER_WINDOW) <= 0) {
                return;
            }
        }
        System.out.println("The benchmark's processes are still busy after " + PATIENCE.toSeconds()
                + " s, so the next sample may be too slow.");
    }

    private static Duration cpuTime() {
        ProcessHandle self = ProcessHandle.current();
        return Stream.concat(Stream.of(self), self.children())
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }
}
