// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.routes;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * The CPU time and the memory that the Java threads of this JVM spend. It leaves out the compiler and the garbage
 * collector, whose work cannot be attributed to one of several contestants.
 */
public record Effort(double cpuMicros, double kilobytes) {

    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    private static final Effort NONE = new Effort(0, 0);

    /** Runs the work and returns the effort for one of its items. */
    public static Effort perItem(int items, Runnable work) {
        Map<Long, Effort> before = byThread();
        work.run();
        double cpuMicros = 0;
        double kilobytes = 0;
        for (Map.Entry<Long, Effort> thread : byThread().entrySet()) {
            Effort earlier = before.getOrDefault(thread.getKey(), NONE);
            cpuMicros += thread.getValue().cpuMicros - earlier.cpuMicros;
            kilobytes += thread.getValue().kilobytes - earlier.kilobytes;
        }
        return new Effort(cpuMicros / items, kilobytes / items);
    }

    public static Effort median(List<Effort> turns) {
        return new Effort(median(turns, Effort::cpuMicros), median(turns, Effort::kilobytes));
    }

    private static double median(List<Effort> turns, ToDoubleFunction<Effort> figure) {
        return turns.stream().mapToDouble(figure).sorted().toArray()[turns.size() / 2];
    }

    private static Map<Long, Effort> byThread() {
        Map<Long, Effort> efforts = new HashMap<>();
        for (long id : THREADS.getAllThreadIds()) {
            Effort effort = new Effort(THREADS.getThreadCpuTime(id) / 1e3, THREADS.getThreadAllocatedBytes(id) / 1e3);
            if (effort.cpuMicros >= 0 && effort.kilobytes >= 0) { // negative for a thread that has just ended
                efforts.put(id, effort);
            }
        }
        return efforts;
    }
}
