// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.Routes;
import java.util.stream.LongStream;

/** Searches for a schedule with a violation. The mutation test calls it from another class loader. */
public final class SeedSearch {

    private SeedSearch() {}

    /**
     * Returns whether one of the first schedules has a violation.
     *
     * @param search a takeover mode, optionally followed by a colon and the extras of all schedules
     */
    public static boolean findsViolation(String search, int schedules) {
        String[] parts = (search + ":").split(":", -1);
        return LongStream.rangeClosed(1, schedules)
                .parallel()
                .mapToObj(seed -> SchedulePlan.of(seed, Takeover.valueOf(parts[0]), parts[1]))
                .filter(plan -> !plan.needsRoutes())
                .anyMatch(
                        plan -> !Simulation.run(plan, Routes.NONE).violations().isEmpty());
    }
}
