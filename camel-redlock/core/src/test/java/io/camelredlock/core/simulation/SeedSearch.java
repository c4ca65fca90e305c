// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.Takeover;
import java.util.Optional;
import java.util.stream.LongStream;

/** Searches for a schedule with a violation. The mutation test calls it from another class loader. */
public final class SeedSearch {

    private SeedSearch() {}

    /** Returns a violation and its seed, or an empty string. In classic the nodes keep their data. */
    public static String firstViolation(String takeover, int schedules) {
        Takeover mode = Takeover.valueOf(takeover);
        return LongStream.rangeClosed(1, schedules)
                .parallel()
                .mapToObj(seed -> violation(seed, mode))
                .flatMap(Optional::stream)
                .findAny()
                .orElse("");
    }

    private static Optional<String> violation(long seed, Takeover mode) {
        Simulation.Result result = Simulation.run(seed, mode, mode != Takeover.CLASSIC);
        return result.violations().stream().findFirst().map(first -> "seed " + seed + ": " + first);
    }
}
