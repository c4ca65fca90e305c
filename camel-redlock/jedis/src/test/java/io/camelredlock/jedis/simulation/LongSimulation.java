// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import io.camelredlock.core.simulation.Schedules;
import io.camelredlock.jedis.internal.topology.ShippedRoutes;

/** Runs a range of seeds without JUnit, in the mix of the build, and prints the counts. */
public final class LongSimulation {

    private LongSimulation() {}

    /** Takes the first seed and the number of schedules. Exits with 1 if a schedule has a violation. */
    public static void main(String[] args) {
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.defaultLogLevel", "off");
        Schedules schedules =
                new Schedules(new ShippedRoutes()).run(Long.parseLong(args[0]), Long.parseLong(args[1]), plan -> true);
        System.out.println(schedules);
        System.exit(schedules.violations().isEmpty() ? 0 : 1);
    }
}
