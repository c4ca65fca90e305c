// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.clients;

import java.util.stream.Stream;

/** The result of one {@link Race}. Times are medians in microseconds; CPU time is the client's. */
public record Lap(
        double pairs, double seconds, double acquireMicros, double pairMicros, double cpuMicros, double failures) {

    /** Reads what {@link #toString} wrote. */
    public static Lap parse(String line) {
        double[] figures =
                Stream.of(line.split(" ")).mapToDouble(Double::parseDouble).toArray();
        return new Lap(figures[0], figures[1], figures[2], figures[3], figures[4], figures[5]);
    }

    public double pairsPerSecond() {
        return pairs / seconds;
    }

    @Override
    public String toString() {
        return pairs + " " + seconds + " " + acquireMicros + " " + pairMicros + " " + cpuMicros + " " + failures;
    }
}
